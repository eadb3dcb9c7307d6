package io.kodama.app;

import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.runtime.StartupException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Retries store operations, so that a transient outage does not abort a long-running command. */
final class StoreRetries {

  private static final int MAX_ATTEMPTS = 8;

  private StoreRetries() {}

  /**
   * Runs a step with exponential backoff.
   *
   * @param step must be safe to repeat
   * @throws StoreUnavailableException if every attempt fails
   */
  static <T> T retry(Supplier<T> step, ProgressReporter progress) {
    Backoff backoff =
        new Backoff(Duration.ofMillis(200), Duration.ofSeconds(10), RandomGenerator.getDefault());
    for (int attempt = 1; attempt < MAX_ATTEMPTS; attempt++) {
      try {
        return step.get();
      } catch (StoreUnavailableException e) {
        progress.report("Retrying: " + StartupException.rootMessage(e));
        LockSupport.parkNanos(backoff.next().toNanos());
      }
    }
    return step.get();
  }
}
