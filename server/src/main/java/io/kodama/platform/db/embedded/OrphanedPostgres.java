package io.kodama.platform.db.embedded;

import io.kodama.platform.db.embedded.SystemProcess.Location;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Terminates a PostgreSQL process that an earlier server left running in a data directory. */
public final class OrphanedPostgres {

  private static final Logger LOG = LoggerFactory.getLogger(OrphanedPostgres.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration INITDB_TIMEOUT = Duration.ofSeconds(60);

  private OrphanedPostgres() {}

  /**
   * Terminates the process, if there is one: first with a fast shutdown, then with an immediate
   * one. The caller must hold the directory's lock.
   *
   * <p>PostgreSQL refuses to start while any process has the ID in its PID file. The file is
   * therefore deleted if an unrelated process has reused the ID, as happens in containers and after
   * a reboot, or if the process is a zombie. In case of doubt the file is kept, and PostgreSQL
   * decides whether it can start.
   */
  static void terminate(Path data) throws IOException {
    terminateInitdb(data);
    Path pidFile = data.resolve("postmaster.pid");
    if (!Files.exists(pidFile)) {
      return;
    }
    Optional<SystemProcess> recorded = findProcess(pidFile);
    if (recorded.isPresent() && recorded.get().isRunning() && recorded.get().mayRun("postgres")) {
      switch (recorded.get().locationRelativeTo(data)) {
        case HERE -> terminate(recorded.get());
        case ELSEWHERE -> {}
        case UNKNOWN -> {
          return;
        }
      }
    }
    awaitChildren(data);
    Files.deleteIfExists(pidFile);
  }

  /**
   * Stops an {@code initdb} that outlived its server, and would write to the directory or delete it
   * while the next one is created. On SIGTERM, it finishes its current step and exits.
   */
  private static void terminateInitdb(Path data) throws IOException {
    for (SystemProcess initdb : SystemProcess.withArgument(Initdb.dataArgument(data)).toList()) {
      initdb.handle().destroy();
      if (!awaitCondition(INITDB_TIMEOUT, () -> !initdb.isRunning())) {
        throw new IOException(
            "initdb from an earlier start (process %d) does not exit. Kill it and start again."
                .formatted(initdb.pid()));
      }
    }
  }

  private static void terminate(SystemProcess orphan) throws IOException {
    LOG.warn("Stopping PostgreSQL process {}, which a previous server left running", orphan.pid());
    for (String signal : List.of("-INT", "-QUIT", "-KILL")) {
      sendSignal(signal, orphan);
      if (awaitCondition(TIMEOUT, () -> !orphan.isRunning())) {
        return;
      }
    }
    throw new IOException(
        "failed to stop PostgreSQL process "
            + orphan.pid()
            + ", which a previous server left running");
  }

  /**
   * Waits for the postmaster's children. They detect its exit within moments but may write until
   * then, and without the PID file the next postmaster would not know about them.
   */
  private static void awaitChildren(Path data) throws IOException {
    if (!awaitCondition(TIMEOUT, () -> !isRunningIn(data))) {
      throw new IOException("processes of a previous PostgreSQL are still running in " + data);
    }
  }

  /** Returns whether any PostgreSQL process uses the directory. */
  static boolean isRunningIn(Path data) {
    return Files.exists(data) && SystemProcess.all("postgres").anyMatch(p -> runsIn(p, data));
  }

  private static boolean runsIn(SystemProcess process, Path data) {
    return process.isRunning() && process.locationRelativeTo(data) == Location.HERE;
  }

  /** Returns the lines of a file, or an empty list if it cannot be read. */
  public static List<String> readLines(Path file) {
    try {
      return Files.exists(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException e) {
      LOG.debug("Failed to read {}", file, e);
      return List.of();
    }
  }

  private static Optional<SystemProcess> findProcess(Path pidFile) {
    List<String> lines = readLines(pidFile);
    return lines.isEmpty() || !lines.getFirst().strip().matches("\\d{1,9}")
        ? Optional.empty()
        : SystemProcess.of(Long.parseLong(lines.getFirst().strip()));
  }

  private static boolean awaitCondition(Duration timeout, BooleanSupplier condition) {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
    return true;
  }

  private static void sendSignal(String name, SystemProcess process) throws IOException {
    // The shell's built-in command, because a minimal Debian has no kill program.
    Process kill =
        new ProcessBuilder("sh", "-c", "kill " + name + " " + process.pid()).inheritIO().start();
    try {
      kill.waitFor(5, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
