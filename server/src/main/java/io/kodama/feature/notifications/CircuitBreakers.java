package io.kodama.feature.notifications;

import io.kodama.platform.outbound.PushOutcome;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A circuit breaker and a concurrency limit for each push service host. After several consecutive
 * failures, a host is not contacted for an increasing time and is then probed with one
 * notification. Browsers choose the hosts, so only the 1,000 most recently used are tracked.
 * Thread-safe.
 */
final class CircuitBreakers {

  private static final int REMEMBERED = 1_000;
  private static final int FAILURES = 5;
  private static final int REQUESTS = 64;
  private static final long SHORTEST_NANOS = Duration.ofSeconds(5).toNanos();
  private static final long LONGEST_NANOS = Duration.ofMinutes(5).toNanos();

  private final LongSupplier nanoClock;
  private final RandomGenerator random;

  @SuppressWarnings("serial") // never serialized
  private final Map<String, Host> breakers =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Host> eldest) {
          return size() > REMEMBERED;
        }
      };

  /**
   * @param nanoClock {@link System#nanoTime}, or a test clock
   */
  CircuitBreakers(LongSupplier nanoClock, RandomGenerator random) {
    this.nanoClock = nanoClock;
    this.random = random;
  }

  synchronized Host host(String name) {
    return breakers.computeIfAbsent(name, _ -> new Host());
  }

  /** The circuit breaker of one host. */
  final class Host {

    private final Semaphore requests = new Semaphore(REQUESTS);
    private int failures;
    private long closedUntil;
    private boolean trying;

    /** Returns how long the circuit stays open, or zero if a request may be sent now. */
    synchronized Duration rest() {
      if (failures < FAILURES) {
        return Duration.ZERO;
      }
      long left = closedUntil - nanoClock.getAsLong();
      if (left <= 0 && !trying) {
        trying = true;
        return Duration.ZERO;
      }
      return Duration.ofNanos(Math.max(left, SHORTEST_NANOS));
    }

    Semaphore requests() {
      return requests;
    }

    synchronized void answered(PushOutcome outcome) {
      trying = false;
      switch (outcome) {
        case PushOutcome.Later later -> failed(later.retryAfter());
        case PushOutcome.Misconfigured _ -> failed(null);
        case PushOutcome.Accepted _,
            PushOutcome.Gone _,
            PushOutcome.Refused _,
            PushOutcome.TooMany _,
            PushOutcome.Foreign _ ->
            failures = 0;
      }
    }

    private void failed(@Nullable Duration retryAfter) {
      failures++;
      if (failures >= FAILURES) {
        long rest = Math.min(LONGEST_NANOS, SHORTEST_NANOS << Math.min(failures - FAILURES, 10));
        long own = rest / 2 + random.nextLong(rest / 2 + 1);
        long asked = retryAfter == null ? 0 : retryAfter.toNanos();
        closedUntil = nanoClock.getAsLong() + Math.max(own, asked);
      }
    }
  }
}
