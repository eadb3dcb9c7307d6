package io.kodama.platform.runtime;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops started components in reverse order. A failure to stop one is logged and does not affect
 * the others. Thread-safe; closing blocks and is idempotent.
 */
public final class Lifecycle implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Lifecycle.class);

  /** Slower stops are logged. They indicate a problem or a large amount of in-flight work. */
  private static final Duration WORTH_A_LINE = Duration.ofSeconds(1);

  private final Deque<Part> started = new ArrayDeque<>();

  /** Stops a component. */
  public interface Stop {
    void run() throws Exception;
  }

  private record Part(String name, Stop stop) {}

  /**
   * Registers a stop action. Call it after starting the component, or before if a partial start
   * needs cleanup.
   */
  public synchronized void onStop(String name, Stop stop) {
    started.push(new Part(name, stop));
  }

  @Override
  public synchronized void close() {
    while (!started.isEmpty()) {
      stop(started.pop());
    }
  }

  private static void stop(Part part) {
    long began = System.nanoTime();
    try {
      part.stop().run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      LOG.warn("interrupted while {} was stopped", part.name());
    } catch (Exception e) {
      LOG.atWarn().setCause(e).log("{} did not stop cleanly", part.name());
    }
    Duration took = Duration.ofNanos(System.nanoTime() - began);
    if (took.compareTo(WORTH_A_LINE) > 0) {
      LOG.info("{} took {} ms to stop", part.name(), took.toMillis());
    }
  }
}
