package io.kodama.platform.db.embedded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a PostgreSQL server as our child, that does not outlive us and that hears no signal of
 * our terminal. Not thread-safe.
 *
 * <p>A small shell stands between: it holds the reading end of a pipe whose writing end is ours.
 * When we go, even by {@code kill -9}, the pipe ends and the shell asks for a fast shutdown. Ctrl-C
 * and the like reach neither it nor the server, which has a session of its own, so that we can
 * finish our work before the database goes.
 */
final class PostgresProcess {

  private static final Logger LOG = LoggerFactory.getLogger(PostgresProcess.class);
  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration POLL = Duration.ofMillis(5);
  private static final long LONGEST_LOG = 16L << 20;

  /** macOS has no setsid command, but it has Perl. */
  static final String GUARD =
      """
      trap '' INT TERM HUP
      exec 3<&0
      if command -v setsid >/dev/null 2>&1
      then setsid "$@" </dev/null 3<&- &
      elif command -v perl >/dev/null 2>&1
      then PERL_BADLANG=0 perl -MPOSIX=setsid -e 'setsid; exec @ARGV or die $!' -- "$@" </dev/null 3<&- &
      else "$@" </dev/null 3<&- &
      fi
      pid=$!
      ( read -r _; kill -INT "$pid" ) <&3 >/dev/null 2>&1 &
      wait "$pid"
      """;

  private final Process shell;

  private PostgresProcess(Process shell) {
    this.shell = shell;
  }

  /**
   * Starts the server of a folder and waits until it takes connections.
   *
   * @param folder holds {@code data} and gets {@code postgres.log}
   * @param unprivileged what stands before the command, see {@link Unprivileged}
   * @throws PortTakenException when another port may do
   */
  static PostgresProcess start(Path folder, Path bin, List<String> unprivileged, int port)
      throws IOException {
    return start(folder, bin, unprivileged, port, List.of());
  }

  /** Starts the server with {@code name=value} settings that replace the usual ones. */
  static PostgresProcess start(
      Path folder, Path bin, List<String> unprivileged, int port, List<String> overrides)
      throws IOException {
    Path data = folder.resolve("data");
    Path file = folder.resolve("postgres.log");
    if (Files.exists(file) && Files.size(file) > LONGEST_LOG) {
      Files.move(file, folder.resolve("postgres.log.1"), StandardCopyOption.REPLACE_EXISTING);
    }
    PostgresLog log = PostgresLog.of(file);
    List<String> command = new ArrayList<>(List.of("sh", "-c", GUARD, "kodama-postgres"));
    command.addAll(unprivileged);
    command.addAll(List.of(bin.resolve("postgres").toString(), "-D", data.toString()));
    for (String setting : settings(port, System.getProperty("os.name", ""))) {
      command.addAll(List.of("-c", setting));
    }
    overrides.forEach(setting -> command.addAll(List.of("-c", setting)));
    PostgresProcess started =
        new PostgresProcess(
            new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(file.toFile()))
                .start());
    started.awaitReady(data.resolve("postmaster.pid"), port, log);
    return started;
  }

  /** Durable whatever happens, and modest: it shares a laptop. */
  static List<String> settings(int port, String system) {
    List<String> settings =
        new ArrayList<>(
            List.of(
                "listen_addresses=127.0.0.1",
                "port=" + port,
                "unix_socket_directories=",
                "fsync=on",
                "full_page_writes=on",
                "synchronous_commit=on",
                "max_connections=100",
                "shared_buffers=128MB",
                "wal_compression=on",
                "max_wal_size=2GB",
                "jit=off",
                "timezone=UTC",
                "log_timezone=UTC",
                "log_checkpoints=off"));
    if (system.startsWith("Mac")) {
      // No other method flushes the drive's write cache on macOS.
      settings.add("wal_sync_method=fsync_writethrough");
    }
    return settings;
  }

  /** What the server writes as the eighth line of its pid file when it takes connections. */
  static boolean isReady(List<String> pidFile) {
    return pidFile.size() >= 8 && pidFile.get(7).strip().equals("ready");
  }

  static String port(List<String> pidFile) {
    return pidFile.get(3).strip();
  }

  private void awaitReady(Path pidFile, int port, PostgresLog log) throws IOException {
    long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
    while (System.nanoTime() - deadline < 0) {
      if (!shell.isAlive()) {
        shell.getOutputStream().close();
        throw log.saysPortTaken()
            ? new PortTakenException(port)
            : new IOException(log.reason() + "; more stands in " + log.file());
      }
      List<String> lines = Orphan.lines(pidFile);
      if (isReady(lines) && port(lines).equals(String.valueOf(port))) {
        return;
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
    stop();
    throw new IOException(
        "it was not ready after %d s (%s)".formatted(START_TIMEOUT.toSeconds(), log.reason()));
  }

  /** Waits until the server has ended, by itself or because it was stopped. */
  void awaitEnd() throws InterruptedException {
    shell.waitFor();
  }

  /** Fast shutdown; returns when the server has ended. Idempotent. */
  void stop() {
    try {
      // The shell may be gone before the server when somebody killed it; whoever starts next on
      // this folder ends what is left then.
      shell.getOutputStream().close();
    } catch (IOException e) {
      LOG.debug("the pipe to PostgreSQL was closed already", e);
    }
    try {
      if (!shell.waitFor(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn("PostgreSQL did not stop in time and is killed; it recovers at its next start");
        shell.descendants().forEach(ProcessHandle::destroyForcibly);
        shell.destroyForcibly();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
