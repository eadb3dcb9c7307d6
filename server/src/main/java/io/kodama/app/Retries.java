package io.kodama.app;

import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.runtime.StartFailure;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** A command that runs for hours does not end because a store was slow once. */
final class Retries {

  private static final int ATTEMPTS = 8;

  private Retries() {}

  /**
   * @param step that may be repeated
   * @throws StoreUnavailableException when it fails time after time
   */
  static <T> T of(Supplier<T> step, Progress progress) {
    Backoff backoff =
        new Backoff(Duration.ofMillis(200), Duration.ofSeconds(10), RandomGenerator.getDefault());
    for (int attempt = 1; attempt < ATTEMPTS; attempt++) {
      try {
        return step.get();
      } catch (StoreUnavailableException e) {
        progress.say("Trying again: " + StartFailure.root(e));
        LockSupport.parkNanos(backoff.next().toNanos());
      }
    }
    return step.get();
  }
}
