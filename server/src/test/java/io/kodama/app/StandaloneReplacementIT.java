package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.LogCapture;
import io.kodama.client.http.KodamaApi;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.TestSql;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The database timeout is longer than the test, so no step of the shutdown may wait for it. */
@Tag("system")
class StandaloneReplacementIT {

  private static final String OTHER_SESSIONS =
      " FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()";

  @Test
  void shouldServeAgainWithoutWaitingForTheWorkOfItsFormerTerm(@TempDir Path folder)
      throws Exception {
    DbConfig database = TestPostgres.databaseWithSchema();
    Path config = TestStandalone.configFile(folder.resolve("data"), database, "");
    try (TestStandalone standalone = TestStandalone.start(config, Map.of("db.timeout", "5m"));
        Connection successor =
            DriverManager.getConnection(database.url(), database.user(), database.password())) {
      String token = standalone.api().register("ann", "staple in the rain", null).accessToken();
      KodamaApi ann = standalone.api().as(token);
      String room = ann.createChannel("general").roomId();
      ann.send(room, UUID.randomUUID(), "stored");
      successor.setAutoCommit(false);
      successor.createStatement().execute("SELECT FROM rooms FOR UPDATE");
      var pending = CompletableFuture.runAsync(() -> ann.send(room, UUID.randomUUID(), "pending"));
      await()
          .until(
              () ->
                  !TestSql.run(
                          database, "SELECT pid" + OTHER_SESSIONS + " AND wait_event_type = 'Lock'")
                      .isEmpty());

      try (LogCapture log = new LogCapture()) {
        TestSql.run(
            database, "UPDATE installation SET value = 'other' WHERE key = 'standalone.token'");
        TestSql.run(
            database,
            "SELECT count(pg_terminate_backend(pid))"
                + OTHER_SESSIONS
                + " AND state <> 'idle in transaction'");
        await().until(() -> standalone.terms().size() == 2);
        assertThat(log.fullText()).doesNotContain("did not stop in time", "Failed to stop");
      }
      successor.rollback();

      await().until(pending::isCompletedExceptionally);
      standalone.api().as(token).send(room, UUID.randomUUID(), "again");
      assertThat(standalone.api().as(token).messages(room, null, null, null).messages())
          .extracting(message -> message.content())
          .containsExactly("stored", "again");
    }
  }
}
