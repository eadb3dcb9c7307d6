package io.kodama.client;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A time source under which no timeout expires unless the test triggers it.
 *
 * <p>The client's writer checks this clock four times per heartbeat or response timeout, whichever
 * is shorter, in real time. A test that advances the clock should therefore set one of them to a
 * few milliseconds.
 */
final class ManualTimeSource implements TimeSource {

  /** Longer than a test waits for any condition. */
  private static final Duration NEVER_EXPIRES = Duration.ofMinutes(2);

  private final AtomicLong nanos = new AtomicLong();
  private final Map<Duration, Callable<Boolean>> expiring = new ConcurrentHashMap<>();

  void advance(Duration time) {
    nanos.addAndGet(time.toNanos());
  }

  /** Advances the clock in steps until the condition holds. */
  void advanceUntil(Duration step, Callable<Boolean> condition) {
    await()
        .until(
            () -> {
              if (condition.call()) {
                return true;
              }
              advance(step);
              return false;
            });
  }

  /** Lets the next blocking call with this timeout expire in real time. */
  void expireNext(Duration timeout) {
    expireNext(timeout, () -> true);
  }

  /** Like {@link #expireNext(Duration)}, but delays that call until the condition holds. */
  void expireNext(Duration timeout, Callable<Boolean> condition) {
    expiring.put(timeout, condition);
  }

  @Override
  public long nanoTime() {
    return nanos.get();
  }

  @Override
  public Duration realTime(Duration timeout) {
    Callable<Boolean> condition = expiring.remove(timeout);
    if (condition == null) {
      return NEVER_EXPIRES;
    }
    await().dontCatchUncaughtExceptions().until(condition);
    return timeout;
  }
}
