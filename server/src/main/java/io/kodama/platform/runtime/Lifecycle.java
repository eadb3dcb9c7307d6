package io.kodama.platform.runtime;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What was started, to be stopped in the reverse order. A part that fails to stop is logged and
 * does not keep the others from being stopped. Any thread; closing blocks and is idempotent.
 */
public final class Lifecycle implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Lifecycle.class);

  /** Stopping a part takes less than this unless something is wrong or much is in flight. */
  private static final Duration WORTH_A_LINE = Duration.ofSeconds(1);

  private final Deque<Part> started = new ArrayDeque<>();

  /** How a part is stopped. */
  public interface Stop {
    void run() throws Exception;
  }

  private record Part(String name, Stop stop) {}

  /**
   * Called when the part was started, or before it is, if half a start leaves something to stop.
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
