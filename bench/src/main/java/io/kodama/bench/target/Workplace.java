package io.kodama.bench.target;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.stream.Stream;

/**
 * A temporary folder and what runs in it. Both are gone when the run is over, however it ends: also
 * when it is interrupted or told to terminate, in the middle of a start or a stop too.
 */
public final class Workplace implements AutoCloseable {

  private static final int ATTEMPTS = 5;

  private final Path folder;
  private final Deque<AutoCloseable> running = new ArrayDeque<>();
  private final Thread onInterrupt = new Thread(this::clear, "clear up");

  private Workplace(Path folder) {
    this.folder = folder;
    Runtime.getRuntime().addShutdownHook(onInterrupt);
  }

  /** A new one. */
  public static Workplace open() throws IOException {
    return new Workplace(Files.createTempDirectory("kodama-bench-"));
  }

  public Path folder() {
    return folder;
  }

  /** Ends it before the folder goes; call it before the thing is started. */
  public synchronized <T extends AutoCloseable> T add(T part) {
    running.push(part);
    return part;
  }

  /** The hook stays until all is gone: a signal in between then waits for that. */
  @Override
  public void close() {
    clear();
    try {
      Runtime.getRuntime().removeShutdownHook(onInterrupt);
    } catch (IllegalStateException _) {
      // The hook runs, and finds nothing left.
    }
  }

  private synchronized void clear() {
    RuntimeException failure = null;
    while (!running.isEmpty()) {
      try {
        running.pop().close();
      } catch (RuntimeException e) {
        failure = e;
      } catch (Exception e) {
        failure = new IllegalStateException("what was started could not be stopped", e);
      }
    }
    delete();
    if (failure != null) {
      throw failure;
    }
  }

  /** Whoever was killed while writing may have written a little more. */
  private void delete() {
    for (int attempt = 1; Files.exists(folder); attempt++) {
      try (Stream<Path> walk = Files.walk(folder)) {
        for (Path path : walk.sorted(Comparator.reverseOrder()).toList()) {
          Files.deleteIfExists(path);
        }
      } catch (IOException | UncheckedIOException e) {
        if (attempt == ATTEMPTS) {
          throw new IllegalStateException(folder + " could not be removed", e);
        }
      }
    }
  }
}
