package io.kodama.platform.db.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.platform.runtime.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatabaseSetupIT {

  @TempDir private Path folder;

  @Test
  void shouldRecoverFromInterruptedFirstStartAndKeepDataWithoutMarker() throws Exception {
    Path postgres = folder.resolve("postgres");
    // Left by this release and by 0.3.0.
    for (String name : List.of("data.unfinished", "data")) {
      Files.writeString(
          Files.createDirectories(postgres.resolve(name)).resolve("PG_VERSION"), "18");
    }
    assertThat(update("CREATE TABLE kept AS SELECT 42")).isOne();
    assertThat(FileTree.list(postgres, "unused-*").getFirst().resolve("data/PG_VERSION")).exists();

    for (String name : List.of("initialised", "home", "postgres.log", "data/postmaster.opts")) {
      Files.delete(postgres.resolve(name));
    }

    assertThat(update("DELETE FROM kept")).isOne();
    assertThat(postgres.resolve("initialised"))
        .as("0.3.0 deletes the database without it")
        .exists();
  }

  /** Starts the database, runs a statement and returns the number of affected rows. */
  private int update(String sql) throws IOException, SQLException {
    try (EmbeddedPostgres postgres = EmbeddedPostgres.start(folder);
        Connection connection =
            DriverManager.getConnection(postgres.jdbcUrl(), postgres.user(), postgres.password());
        Statement statement = connection.createStatement()) {
      return statement.executeUpdate(sql);
    }
  }
}
