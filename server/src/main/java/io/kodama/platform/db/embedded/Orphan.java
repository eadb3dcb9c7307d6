package io.kodama.platform.db.embedded;

import io.kodama.platform.db.embedded.SystemProcess.Place;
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
public final class Orphan {

  private static final Logger LOG = LoggerFactory.getLogger(Orphan.class);
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private Orphan() {}

  /**
   * Terminates the process, if there is one: first with a fast shutdown, then with an immediate
   * one. The caller must hold the directory's lock.
   *
   * <p>PostgreSQL refuses to start while any process has the ID in its PID file. The file is
   * therefore deleted if an unrelated process has reused the ID, as happens in containers and after
   * a reboot, or if the process is a zombie. In case of doubt the file is kept, and PostgreSQL
   * decides whether it can start.
   */
  static void end(Path data) throws IOException {
    Path pidFile = data.resolve("postmaster.pid");
    if (!Files.exists(pidFile)) {
      return;
    }
    Optional<SystemProcess> named = named(pidFile);
    if (named.isPresent() && named.get().isRunning() && named.get().mayBe("postgres")) {
      switch (named.get().worksIn(data)) {
        case HERE -> end(named.get());
        case ELSEWHERE -> {}
        case UNKNOWN -> {
          return;
        }
      }
    }
    awaitChildren(data);
    Files.deleteIfExists(pidFile);
  }

  private static void end(SystemProcess orphan) throws IOException {
    LOG.warn("ending the PostgreSQL that an earlier server left behind, process {}", orphan.pid());
    for (String signal : List.of("-INT", "-QUIT", "-KILL")) {
      signal(signal, orphan);
      if (within(PATIENCE, () -> !orphan.isRunning())) {
        return;
      }
    }
    throw new IOException(
        "PostgreSQL of an earlier server, process " + orphan.pid() + ", does not end");
  }

  /**
   * Waits for the postmaster's children. They detect its exit within moments but may write until
   * then, and without the PID file the next postmaster would not know about them.
   */
  private static void awaitChildren(Path data) throws IOException {
    if (!within(PATIENCE, () -> SystemProcess.all("postgres").noneMatch(p -> isIn(p, data)))) {
      throw new IOException("processes of an earlier PostgreSQL still work in " + data);
    }
  }

  private static boolean isIn(SystemProcess process, Path data) {
    return process.isRunning() && process.worksIn(data) == Place.HERE;
  }

  /** Returns the lines of a file, or an empty list if it cannot be read. */
  public static List<String> lines(Path file) {
    try {
      return Files.exists(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException e) {
      LOG.debug("{} cannot be read now", file, e);
      return List.of();
    }
  }

  private static Optional<SystemProcess> named(Path pidFile) {
    List<String> lines = lines(pidFile);
    return lines.isEmpty() || !lines.getFirst().strip().matches("\\d{1,9}")
        ? Optional.empty()
        : SystemProcess.of(Long.parseLong(lines.getFirst().strip()));
  }

  private static boolean within(Duration patience, BooleanSupplier condition) {
    long deadline = System.nanoTime() + patience.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
    return true;
  }

  private static void signal(String name, SystemProcess process) throws IOException {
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
