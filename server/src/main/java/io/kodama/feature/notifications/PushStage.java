package io.kodama.feature.notifications;

import io.kodama.model.PushKind;
import io.kodama.platform.telemetry.Metrics;
import java.util.Map;

/** The stage that a push notification has reached. */
public enum PushStage {
  /** A user is to be notified. */
  DECIDED,
  QUEUED,
  /** A request to the push service is being made. Counted for each attempt. */
  SENT,
  ACCEPTED,
  /** The message was read, shown or muted before the notification was sent. */
  DROPPED,
  /** The push service failed temporarily. */
  POSTPONED,
  /** The push service rejected it permanently. */
  REFUSED,
  /** The device is no longer registered. */
  GONE,
  /** A server setting does not match the push service or the device. The log has the details. */
  MISCONFIGURED;

  /** Counts notifications that reached this stage, by the kind of push service. */
  public void record(Metrics metrics, PushKind kind, int notifications) {
    metrics.increment(
        "kodama.push.notifications",
        "Push notifications by delivery stage (hop) and push service (kind)",
        Map.of("hop", this, "kind", kind),
        notifications);
  }

  void record(Metrics metrics, PushKind kind) {
    record(metrics, kind, 1);
  }
}
