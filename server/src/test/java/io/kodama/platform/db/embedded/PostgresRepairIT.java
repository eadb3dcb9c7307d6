package io.kodama.platform.db.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.app.TestServers;
import io.kodama.platform.runtime.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the upkeep of a running PostgreSQL. */
@Tag("system")
class PostgresRepairIT {

  @TempDir private static Path data;
  private static EmbeddedPostgres postgres;
  private static Path log;

  @BeforeAll
  static void start() throws IOException {
    PostgresDirectory folder = PostgresDirectory.open(TestServers.initDataDirectory(data));
    postgres =
        EmbeddedPostgres.start(
            folder, folder.commandPrefix(), List.of("log_startup_progress_interval=1ms"));
    log = folder.path().resolve("postgres.log");
  }

  @AfterAll
  static void stop() {
    postgres.close();
  }

  private static void execute(String sql) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(postgres.jdbcUrl(), postgres.user(), postgres.password());
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static Path program(String name) throws IOException {
    return FileTree.list(data.resolve("postgres"), "programs-*").getFirst().resolve(name);
  }

  @Test
  void shouldRotateTheLog() throws Exception {
    execute("DO $$ BEGIN RAISE LOG '%', repeat('x', 17 << 20); END $$");
    postgres.maintain();
    execute("DO $$ BEGIN RAISE LOG 'after rotation'; END $$");

    assertThat(Files.size(log.resolveSibling("postgres.log.1"))).isGreaterThan(17 << 20);
    assertThat(log).content().contains("after rotation").hasSizeLessThan(10_000);
  }

  @Test
  void shouldReinstallALibraryWithoutARestart() throws Exception {
    Files.delete(program("lib/postgresql/plpgsql.so"));
    assertThatThrownBy(() -> execute("DO 'BEGIN END'")).hasMessageContaining("plpgsql");
    postgres.repairPrograms();
    execute("DO 'BEGIN END'");
  }

  @Test
  void shouldReinstallProgramsAfterACrashAndWaitWhileRecoveryProgresses() throws Exception {
    execute("CREATE TABLE numbers AS SELECT generate_series(1, 100000)");
    PostgresLog recovery = PostgresLog.of(log);
    Path program = program("bin/postgres");
    Files.delete(program);
    String pid = Files.readAllLines(data.resolve("postgres/data/postmaster.pid")).getFirst();
    ProcessHandle.of(Long.parseLong(pid)).orElseThrow().destroyForcibly();
    await().until(() -> Files.exists(program));
    await().ignoreExceptions().untilAsserted(() -> execute("SELECT count(*) FROM numbers"));

    // Replays that log as if recovery had been slow.
    Path replay = data.resolve("replay.log");
    AtomicLong nanos = new AtomicLong();
    StartupDeadline deadline = new StartupDeadline(PostgresLog.of(replay), nanos::get);
    for (String phase :
        List.of("syncing data", "redo in progress", "redo in progress", "redo done")) {
      List<String> line =
          recovery.lines().stream().filter(each -> each.contains(phase)).limit(1).toList();
      Files.write(replay, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      nanos.addAndGet(StartupDeadline.TIMEOUT.toNanos());
      assertThat(deadline.hasExpired()).as(phase).isFalse();
    }
    Files.writeString(
        replay, "FATAL:  the database system is starting up\n", StandardOpenOption.APPEND);
    nanos.addAndGet(StartupDeadline.CHECKPOINT_TIMEOUT.toNanos() - 1);
    assertThat(deadline.hasExpired()).isFalse();
    nanos.incrementAndGet();
    assertThat(deadline.hasExpired()).isTrue();
  }
}
