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

/** A PostgreSQL that an earlier server left running on a data folder. */
public final class Orphan {

  private static final Logger LOG = LoggerFactory.getLogger(Orphan.class);
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private Orphan() {}

  /**
   * Ends it, if there is one: fast first, then at once. Only for whoever holds the lock of the
   * folder.
   *
   * <p>PostgreSQL is afraid of its pid file as long as there is any process of that id. So the file
   * is removed when that is a stranger who merely has the id now, as happens in containers and
   * after a restart of the machine, or one that has ended and whose parent has not asked for its
   * exit status yet. It is not removed when there is any doubt: then PostgreSQL decides itself
   * whether it may start.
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
   * The server's children notice its death by themselves, within moments, and may write until then.
   * Without its pid file the next one would not know of them.
   */
  private static void awaitChildren(Path data) throws IOException {
    if (!within(PATIENCE, () -> SystemProcess.all("postgres").noneMatch(p -> isIn(p, data)))) {
      throw new IOException("processes of an earlier PostgreSQL still work in " + data);
    }
  }

  private static boolean isIn(SystemProcess process, Path data) {
    return process.isRunning() && process.worksIn(data) == Place.HERE;
  }

  /** The lines of a file, none when it cannot be read at the moment. */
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
