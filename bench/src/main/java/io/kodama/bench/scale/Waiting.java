package io.kodama.bench.scale;

import io.kodama.bench.scenario.ScenarioException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Blocks the thread that controls the benchmark. */
final class Waiting {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final Duration MAX_POLL_INTERVAL = Duration.ofSeconds(1);

  private Waiting() {}

  static void sleep(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ScenarioException("The benchmark was interrupted.");
    }
  }

  static void until(String description, BooleanSupplier condition) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      long waited = System.nanoTime() - start;
      if (waited > TIMEOUT.toNanos()) {
        throw new ScenarioException(
            "Timed out waiting until " + description + ". Try fewer users.");
      }
      sleep(Duration.ofNanos(Math.min(waited / 10, MAX_POLL_INTERVAL.toNanos())).plusMillis(50));
    }
  }
}
