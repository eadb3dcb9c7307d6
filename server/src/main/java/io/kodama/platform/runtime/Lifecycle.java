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
  private static final Duration SLOW_STOP_THRESHOLD = Duration.ofSeconds(1);

  private final Deque<Component> started = new ArrayDeque<>();

  /** Stops a component. */
  public interface StopAction {
    void run() throws Exception;
  }

  private record Component(String name, StopAction stop) {}

  /**
   * Registers a stop action. Call it after starting the component, or before if a partial start
   * needs cleanup.
   */
  public synchronized void onStop(String name, StopAction stop) {
    started.push(new Component(name, stop));
  }

  @Override
  public synchronized void close() {
    while (!started.isEmpty()) {
      stop(started.pop());
    }
  }

  private static void stop(Component component) {
    long startNanos = System.nanoTime();
    try {
      component.stop().run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      LOG.warn("Interrupted while stopping {}", component.name());
    } catch (Exception e) {
      LOG.atWarn().setCause(e).log("Failed to stop {} cleanly", component.name());
    }
    Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
    if (elapsed.compareTo(SLOW_STOP_THRESHOLD) > 0) {
      LOG.info("Stopping {} took {} ms", component.name(), elapsed.toMillis());
    }
  }
}
