package io.kodama.feature.integrations.outgoing;

import io.kodama.platform.telemetry.Meter;

/** The outcome of a delivery attempt of an outgoing webhook. */
public enum WebhookOutcome {
  DELIVERED,
  /** The attempt failed, and the event will be retried. */
  POSTPONED,
  /** The last attempt failed. */
  SKIPPED,
  /** The receiver returned status 410, which pauses the webhook. */
  GONE;

  public static final Meter.Counters ATTEMPTS =
      new Meter.Counters(
          "kodama.webhooks.outgoing",
          "Delivery attempts of outgoing webhooks, by outcome",
          "outcome",
          WebhookOutcome.class);
}
