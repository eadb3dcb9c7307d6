package io.kodama.bench.sweep;

import io.kodama.bench.history.DroppedConstraints;
import io.kodama.bench.history.TextGenerator;
import io.kodama.bench.target.TargetDatabase;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;

/** Fills the database of a server that has only its first administrator. */
final class Dataset {

  private static final int TEXTS = 50_000;

  private Dataset() {}

  /** The server must restart afterwards, because no trigger notifies it. */
  static void load(TargetDatabase database, int messages) throws SQLException {
    try (Connection connection = database.connect();
        Statement statement = connection.createStatement();
        PreparedStatement texts =
            connection.prepareStatement(
                "CREATE TEMP TABLE texts AS"
                    + " SELECT * FROM unnest(?::text[]) WITH ORDINALITY t (text, n)")) {
      texts.setArray(
          1, connection.createArrayOf("text", new TextGenerator().texts(TEXTS, 1).toArray()));
      texts.execute();
      statement.execute("CREATE TEMP TABLE given AS SELECT " + messages + "::bigint AS messages");
      DroppedConstraints constraints = DroppedConstraints.drop(connection);
      statement.execute(Resources.read("messages.sql"));
      constraints.restore(connection);
      statement.execute(Resources.read("features.sql"));
      statement.execute("VACUUM (ANALYZE)");
      statement.execute("CHECKPOINT");
    }
  }
}
