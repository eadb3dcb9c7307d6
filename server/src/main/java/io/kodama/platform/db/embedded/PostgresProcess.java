package io.kodama.platform.db.embedded;

import io.kodama.platform.runtime.MemoryPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a PostgreSQL server as a child process. It does not outlive this process and receives
 * no signals from the terminal. Not thread-safe.
 *
 * <p>A small shell script supervises it and holds the read end of a pipe from this process. When
 * this process exits, even by {@code kill -9}, the pipe closes and the shell requests a fast
 * shutdown. The shell ignores Ctrl-C and similar signals, and the server runs in its own session,
 * so Kodama can finish its work before the database stops.
 */
final class PostgresProcess {

  private static final Logger LOG = LoggerFactory.getLogger(PostgresProcess.class);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  /** macOS has no setsid command, but it has Perl. */
  static final String SUPERVISOR_SCRIPT =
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
   * Starts the server and waits until it accepts connections.
   *
   * @param folder contains {@code data} and receives {@code postgres.log}
   * @param commandPrefix the command prefix; see {@link PrivilegeDrop}
   * @throws PortInUseException if the port is in use; another port may work
   */
  static PostgresProcess start(Path folder, Path bin, List<String> commandPrefix, int port)
      throws IOException {
    return start(folder, bin, commandPrefix, port, List.of());
  }

  /** Starts the server with {@code name=value} settings that override the defaults. */
  static PostgresProcess start(
      Path folder, Path bin, List<String> commandPrefix, int port, List<String> overrides)
      throws IOException {
    Path data = folder.resolve("data");
    Path file = folder.resolve("postgres.log");
    PostgresLog.rotate(file);
    PostgresLog log = PostgresLog.of(file);
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", SUPERVISOR_SCRIPT, "kodama-postgres"));
    command.addAll(commandPrefix);
    command.addAll(List.of(bin.resolve("postgres").toString(), "-D", data.toString()));
    for (String setting : settings(port, System.getProperty("os.name", ""))) {
      command.addAll(List.of("-c", setting));
    }
    overrides.forEach(setting -> command.addAll(List.of("-c", setting)));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(file.toFile()));
    // By default, glibc returns a statement's memory to the kernel, and the next one faults it in
    // again.
    builder.environment().putIfAbsent("MALLOC_TRIM_THRESHOLD_", "2097152");
    builder.environment().putIfAbsent("MALLOC_MMAP_THRESHOLD_", "2097152");
    PostgresProcess started = new PostgresProcess(builder.start());
    started.awaitReady(data.resolve("postmaster.pid"), port, log);
    return started;
  }

  /**
   * Returns settings for full durability with modest resource use, since the server may share a
   * laptop.
   */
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
                "shared_buffers=" + (MemoryPlan.current().databaseBufferBytes() >> 20) + "MB",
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

  /** Returns whether the eighth line of the PID file shows that the server accepts connections. */
  static boolean isReady(List<String> pidFile) {
    return pidFile.size() >= 8 && pidFile.get(7).strip().equals("ready");
  }

  static String port(List<String> pidFile) {
    return pidFile.get(3).strip();
  }

  private void awaitReady(Path pidFile, int port, PostgresLog log) throws IOException {
    StartupDeadline deadline = new StartupDeadline(log, System::nanoTime);
    while (!deadline.hasExpired()) {
      if (!shell.isAlive()) {
        shell.getOutputStream().close();
        throw log.reportsPortInUse()
            ? new PortInUseException(port)
            : new IOException(log.failureReason() + "; for details, see " + log.file());
      }
      List<String> lines = OrphanedPostgres.readLines(pidFile);
      if (isReady(lines) && port(lines).equals(String.valueOf(port))) {
        return;
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    stop();
    throw new IOException(
        "it was not ready, and made no progress for %d s (%s)"
            .formatted(StartupDeadline.TIMEOUT.toSeconds(), log.failureReason()));
  }

  /** Waits until the server has exited for any reason. */
  void awaitExit() throws InterruptedException {
    shell.waitFor();
  }

  /** Performs a fast shutdown and returns when the server has exited. Idempotent. */
  void stop() {
    try {
      // If the shell was killed, the server may outlive it. The next start in this directory then
      // terminates the server.
      shell.getOutputStream().close();
    } catch (IOException e) {
      LOG.debug("The pipe to PostgreSQL was already closed", e);
    }
    try {
      if (!shell.waitFor(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn(
            "PostgreSQL did not stop in time and is being killed; it will run crash recovery at the"
                + " next start");
        shell.descendants().forEach(ProcessHandle::destroyForcibly);
        shell.destroyForcibly();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
