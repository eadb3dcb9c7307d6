package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.platform.config.Config;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.http.Readiness;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.runtime.DiskSpace;
import io.kodama.platform.telemetry.Metrics;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@code db.timeout} applies to the bundled PostgreSQL. */
@Tag("system")
class EmbeddedDatabaseTimeoutIT {

  @Test
  void shouldApplyToServerAndCommands(@TempDir Path folder) throws Exception {
    Config config =
        TestServers.config(TestServers.initDataDirectory(folder), Map.of("db.timeout", "2m"));

    InstantSource clock = InstantSource.system();
    try (var metrics = new Metrics();
        var jobs = new JobRunner(metrics, clock);
        var server =
            EmbeddedComposition.open(
                config,
                clock,
                metrics,
                new Readiness(),
                jobs,
                new DiskMonitor(config.dataDir(), () -> DiskSpace.of(config.dataDir())));
        Installation running = Installation.open(config)) {
      assertThat(statementTimeout(server.stores().database())).isEqualTo("2min");
      assertThat(statementTimeout(running.stores().database())).isEqualTo("2min");
    }
    try (Installation stopped = Installation.open(config)) {
      assertThat(statementTimeout(stopped.stores().database())).isEqualTo("2min");
    }
  }

  private static String statementTimeout(Database database) {
    return database.query(Sql.parse("SHOW statement_timeout")).single(row -> row.getString(1));
  }
}
