package io.kodama.feature.scheduled;

import io.kodama.feature.scheduled.DueMessageStore.Transition;
import io.kodama.feature.scheduled.ScheduledMessage.State;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Consumer;

/** Counts sent and failed scheduled messages, and measures how late they are. */
final class ScheduledMessageMetrics {

  private static final Meter.Counters MESSAGES =
      new Meter.Counters(
          "kodama.scheduled.messages",
          "Scheduled messages that became due, by outcome",
          "outcome",
          Outcome.class);
  private static final Meter.Histogram DELAY =
      new Meter.Histogram(
          "kodama.scheduled.delay",
          "Time from when a scheduled message is due until the server accepts it for sending");

  private enum Outcome {
    SENT,
    FAILED
  }

  private final Metrics metrics;
  private final InstantSource clock;
  private final Consumer<Duration> delays;

  ScheduledMessageMetrics(Metrics metrics, InstantSource clock) {
    this.metrics = metrics;
    this.clock = clock;
    this.delays = metrics.register(DELAY);
    metrics.register(MESSAGES);
  }

  /** Records a committed transition. */
  void record(Transition transition) {
    if (transition.state() == State.SENT) {
      metrics.increment(Outcome.SENT);
    } else if (transition.state() == State.FAILED) {
      metrics.increment(Outcome.FAILED);
    } else if (transition.from().state() == State.WAITING) {
      delays.accept(Duration.between(transition.from().sendAt(), clock.instant()));
    }
  }
}
