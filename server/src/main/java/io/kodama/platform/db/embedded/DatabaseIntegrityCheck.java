package io.kodama.platform.db.embedded;

import io.kodama.platform.db.Sql;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** Reads the entire database so that PostgreSQL verifies the checksum of every page. */
public final class DatabaseIntegrityCheck {

  private static final String MESSAGES = "messages";

  /** It runs beside the server's own database, and reads each page once. */
  private static final List<String> SETTINGS = List.of("shared_buffers=8MB");

  private static final Sql DISABLE_INDEX_SCANS = Sql.of("disable_index_scans");
  private static final Sql COUNT = Sql.of("count_rows");

  private DatabaseIntegrityCheck() {}

  /**
   * Starts the database in a data directory, checks it and stops it.
   *
   * @return the number of messages
   * @throws IOException if any data cannot be read
   */
  public static long run(Path dataFolder) throws IOException {
    PostgresDirectory folder = PostgresDirectory.open(dataFolder);
    try (EmbeddedPostgres postgres =
            EmbeddedPostgres.start(folder, folder.commandPrefix(), SETTINGS);
        Connection connection =
            DriverManager.getConnection(postgres.jdbcUrl(), postgres.user(), postgres.password())) {
      queryCounts(connection, DISABLE_INDEX_SCANS);
      return queryCounts(connection, COUNT).getOrDefault(MESSAGES, 0L);
    } catch (SQLException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static Map<String, Long> queryCounts(Connection connection, Sql sql) throws SQLException {
    return sql.on(connection).toMap(row -> row.getString(1), row -> row.getLong(2));
  }
}
