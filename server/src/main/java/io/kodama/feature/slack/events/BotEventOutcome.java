package io.kodama.feature.slack.events;

import io.kodama.platform.telemetry.Meter;

/** The outcome of an attempt to deliver an event to a Slack bot. */
public enum BotEventOutcome {
  DELIVERED,
  /** The event was not acknowledged yet, and will be retried unless it is. */
  POSTPONED,
  /** The bot has no handler for the event, or the last attempt failed. */
  SKIPPED;

  public static final Meter.Counters ATTEMPTS =
      new Meter.Counters(
          "kodama.slack.events",
          "Delivery attempts of events for Slack bots, by outcome",
          "outcome",
          BotEventOutcome.class);
}
