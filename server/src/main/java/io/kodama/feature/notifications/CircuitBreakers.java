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
 * How the hosts of push services fare: who failed several times in a row is left alone for a while,
 * longer each time, and then tried with one notification; and no host has more than some requests
 * at once. Browsers name their hosts, so only the thousand used last are remembered. Thread-safe.
 */
final class CircuitBreakers {

  private static final int REMEMBERED = 1_000;
  private static final int FAILURES = 5;
  private static final int REQUESTS = 64;
  private static final long SHORTEST_NANOS = Duration.ofSeconds(5).toNanos();
  private static final long LONGEST_NANOS = Duration.ofMinutes(5).toNanos();

  private final LongSupplier nanoClock;
  private final RandomGenerator random;

  @SuppressWarnings("serial") // never written
  private final Map<String, Host> breakers =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Host> eldest) {
          return size() > REMEMBERED;
        }
      };

  /**
   * @param nanoClock {@link System#nanoTime}, or a test's
   */
  CircuitBreakers(LongSupplier nanoClock, RandomGenerator random) {
    this.nanoClock = nanoClock;
    this.random = random;
  }

  synchronized Host host(String name) {
    return breakers.computeIfAbsent(name, _ -> new Host());
  }

  /** One of them. */
  final class Host {

    private final Semaphore requests = new Semaphore(REQUESTS);
    private int failures;
    private long closedUntil;
    private boolean trying;

    /** How long to leave it alone; zero when it may be asked now. */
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
