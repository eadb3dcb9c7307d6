package io.kodama.core.store.postgres;

import io.kodama.platform.config.DbConfig;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Inspects the target database of a migration. */
public final class TargetDatabase {

  private TargetDatabase() {}

  private static Connection connect(DbConfig config) throws SQLException {
    return DriverManager.getConnection(config.url(), config.user(), config.password());
  }

  public static List<String> usernames(DbConfig config) throws SQLException {
    List<String> names = new ArrayList<>();
    try (Connection connection = connect(config);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT username FROM users ORDER BY username")) {
      while (rows.next()) {
        names.add(rows.getString(1));
      }
    }
    return names;
  }

  /** Inserts a message, simulating users who already use the target. */
  public static void insertMessage(DbConfig config) throws SQLException {
    try (Connection connection = connect(config);
        Statement statement = connection.createStatement()) {
      statement.execute(
          """
          INSERT INTO messages (room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at)
          VALUES (1, 1, 9000000000000000000, 1, gen_random_uuid(), 'text', 'new', now())
          """);
    }
  }
}
