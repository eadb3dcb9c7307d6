package io.kodama.feature.notifications;

import io.kodama.platform.outbound.PushOutcome;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * What services said of single devices and would say again: they are not asked about these for a
 * while, as too many questions in vain make them slow for everybody. Kept in memory, so that a
 * mended setting, which needs a restart, is tried at once. Thread-safe.
 */
final class DeviceBackoffs {

  /** Those that were asked for last; who is forgotten is asked about once more. */
  private static final int REMEMBERED = 5_000;

  private static final Duration FOREIGN = Duration.ofMinutes(10);

  private record Backoff(PushOutcome outcome, long untilNanos) {}

  private final LongSupplier nanoClock;

  @SuppressWarnings("serial") // never written
  private final Map<String, Backoff> backoffs =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Backoff> eldest) {
          return size() > REMEMBERED;
        }
      };

  /**
   * @param nanoClock {@link System#nanoTime}, or a test's
   */
  DeviceBackoffs(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** What there is to say without asking; empty when the service is to be asked. */
  synchronized Optional<Courier.Answer> about(String device) {
    Backoff backoff = backoffs.get(device);
    if (backoff == null) {
      return Optional.empty();
    }
    long left = backoff.untilNanos() - nanoClock.getAsLong();
    if (left <= 0) {
      backoffs.remove(device);
      return Optional.empty();
    }
    return Optional.of(
        backoff.outcome() instanceof PushOutcome.TooMany
            ? new Courier.Answer.NotAsked(Duration.ofNanos(left))
            : new Courier.Answer.Said(backoff.outcome()));
  }

  /** Takes note of an answer, if it holds for longer than one notification. */
  void note(String device, PushOutcome outcome) {
    switch (outcome) {
      case PushOutcome.TooMany tooMany -> note(device, outcome, tooMany.rest());
      case PushOutcome.Foreign _ -> note(device, outcome, FOREIGN);
      case PushOutcome.Accepted _,
          PushOutcome.Gone _,
          PushOutcome.Refused _,
          PushOutcome.Later _,
          PushOutcome.Misconfigured _ -> {}
    }
  }

  private synchronized void note(String device, PushOutcome outcome, Duration time) {
    backoffs.put(device, new Backoff(outcome, nanoClock.getAsLong() + time.toNanos()));
  }
}
