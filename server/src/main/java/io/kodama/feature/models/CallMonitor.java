package io.kodama.feature.models;

import io.kodama.platform.runtime.LogThrottle;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records the outcomes of model calls for metrics, the log and the health check. Thread-safe. */
final class CallMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(CallMonitor.class);
  private static final Meter.Timers CALLS =
      new Meter.Timers(
          "kodama.model.calls", "Duration of calls to a model, by kind", "kind", Kind.class);
  private static final Meter.Counters FAILURES =
      new Meter.Counters(
          "kodama.model.failures",
          "Failed calls to a model, by reason",
          "reason",
          ModelException.Reason.class);

  /** One odd message or recording must not alert administrators. */
  private static final int FAILURES_FOR_PROBLEM = 3;

  /** Without further calls, it is unknown whether the model still fails. */
  private static final Duration PROBLEM_LIFETIME = Duration.ofHours(1);

  enum Kind {
    CHAT,
    SPEECH
  }

  private record Streak(ModelEndpoint endpoint, int failures, Instant last, String cause) {}

  private final Map<Kind, Streak> streaks = new ConcurrentHashMap<>();
  private final LogThrottle failureLog = new LogThrottle();
  private final Metrics metrics;
  private final InstantSource clock;

  CallMonitor(Metrics metrics, InstantSource clock) {
    this.metrics = metrics;
    this.clock = clock;
    metrics.register(FAILURES);
  }

  <T> T record(Kind kind, ModelEndpoint endpoint, Supplier<T> call) {
    long start = System.nanoTime();
    try {
      T result = call.get();
      streaks.remove(kind);
      return result;
    } catch (ModelException e) {
      metrics.increment(e.reason());
      if (e.reason() != ModelException.Reason.TOO_LONG) {
        recordFailure(kind, endpoint, endpoint.url().getHost() + ": " + e.getMessage());
      }
      throw e;
    } finally {
      metrics.record(CALLS, kind, Duration.ofNanos(System.nanoTime() - start));
    }
  }

  private void recordFailure(Kind kind, ModelEndpoint endpoint, String cause) {
    streaks.compute(
        kind,
        (_, old) -> {
          int before = old != null && old.endpoint().equals(endpoint) ? old.failures() : 0;
          return new Streak(endpoint, before + 1, clock.instant(), cause);
        });
    if (failureLog.isDue()) {
      LOG.warn("A model call failed. {}", cause);
    }
  }

  /** Returns the cause, if the latest calls to a connected model have failed. */
  Optional<String> problem(ModelSettings settings) {
    return problem(Kind.CHAT, settings.chat()).or(() -> problem(Kind.SPEECH, settings.speech()));
  }

  private Optional<String> problem(Kind kind, Optional<ModelEndpoint> connected) {
    return Optional.ofNullable(streaks.get(kind))
        .filter(streak -> connected.equals(Optional.of(streak.endpoint())))
        .filter(streak -> streak.failures() >= FAILURES_FOR_PROBLEM)
        .filter(streak -> clock.instant().isBefore(streak.last().plus(PROBLEM_LIFETIME)))
        .map(Streak::cause);
  }
}
