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
 * A temporary directory and the processes that run in it. Both are cleaned up however the run ends,
 * including on SIGINT or SIGTERM during startup or shutdown.
 */
public final class TempWorkspace implements AutoCloseable {

  private static final int MAX_DELETE_ATTEMPTS = 5;

  private final Path folder;
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();
  private final Thread shutdownHook = new Thread(this::cleanUp, "workspace-cleanup");

  private TempWorkspace(Path folder) {
    this.folder = folder;
    Runtime.getRuntime().addShutdownHook(shutdownHook);
  }

  /** Creates a new temporary directory. */
  public static TempWorkspace open() throws IOException {
    return new TempWorkspace(Files.createTempDirectory("kodama-bench-"));
  }

  public Path folder() {
    return folder;
  }

  /**
   * Registers a resource to close before the directory is deleted. Call before starting the
   * resource.
   */
  public synchronized <T extends AutoCloseable> T register(T resource) {
    resources.push(resource);
    return resource;
  }

  /** Removes the shutdown hook only after cleanup, so that a signal during cleanup waits for it. */
  @Override
  public void close() {
    cleanUp();
    try {
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    } catch (IllegalStateException _) {
      // The JVM is shutting down, and the hook has nothing left to do.
    }
  }

  private synchronized void cleanUp() {
    RuntimeException failure = null;
    while (!resources.isEmpty()) {
      try {
        resources.pop().close();
      } catch (RuntimeException e) {
        failure = e;
      } catch (Exception e) {
        failure = new IllegalStateException("Failed to stop the started processes", e);
      }
    }
    delete();
    if (failure != null) {
      throw failure;
    }
  }

  /** Retries, because a process that was just killed may still have created files. */
  private void delete() {
    for (int attempt = 1; Files.exists(folder); attempt++) {
      try (Stream<Path> walk = Files.walk(folder)) {
        for (Path path : walk.sorted(Comparator.reverseOrder()).toList()) {
          Files.deleteIfExists(path);
        }
      } catch (IOException | UncheckedIOException e) {
        if (attempt == MAX_DELETE_ATTEMPTS) {
          throw new IllegalStateException("Failed to delete " + folder, e);
        }
      }
    }
  }
}
