package io.kodama.feature.notifications.diagnostics;

import io.kodama.feature.notifications.diagnostics.DeliveryFacts.KnownDevice;
import io.kodama.feature.notifications.diagnostics.DeliveryReport.DeviceReport;
import io.kodama.feature.notifications.store.PushLog;
import io.kodama.feature.notifications.store.PushResult;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The records of one message on one device.
 *
 * @param entry the first accepted notification that covered the message, or else the latest attempt
 * @param dueAt when a pending notification is due
 */
record DeviceEvidence(
    KnownDevice device, boolean received, PushLog.@Nullable Entry entry, @Nullable Instant dueAt) {

  static DeviceEvidence of(
      KnownDevice device, boolean received, List<PushLog.Entry> entries, @Nullable Instant dueAt) {
    return entries.stream()
        .filter(entry -> entry.result().type() == PushResult.Type.ACCEPTED)
        .findFirst()
        .map(accepted -> new DeviceEvidence(device, received, accepted, null))
        .orElseGet(
            () ->
                new DeviceEvidence(
                    device, received, entries.isEmpty() ? null : entries.getLast(), dueAt));
  }

  /**
   * Returns empty if no notification was planned for the device.
   *
   * @param expiresAt when the message becomes too old for a notification
   */
  Optional<DeliveryStatus> status(Instant expiresAt, Instant now, boolean read) {
    if (entry == null) {
      return Optional.ofNullable(dueAt).map(_ -> DeliveryStatus.PENDING);
    }
    return Optional.of(
        switch (entry.result().type()) {
          case ACCEPTED -> DeliveryStatus.SENT;
          case REJECTED, GONE, UNAVAILABLE, MISCONFIGURED -> DeliveryStatus.FAILED;
          case PENDING -> DeliveryStatus.PENDING;
          case QUIET_HOURS -> {
            if (read) {
              yield DeliveryStatus.CANCELLED;
            }
            if (now.isAfter(expiresAt)) {
              yield DeliveryStatus.EXPIRED;
            }
            yield dueAt == null ? DeliveryStatus.CANCELLED : DeliveryStatus.QUIET_HOURS;
          }
        });
  }

  DeviceReport toReport() {
    Boolean receipt = received ? true : null;
    return entry == null
        ? new DeviceReport(
            device.id(),
            device.client(),
            device.push(),
            receipt,
            dueAt == null ? null : "pending",
            null,
            null,
            dueAt)
        : new DeviceReport(
            device.id(),
            device.client(),
            device.push(),
            receipt,
            entry.result().outcome(),
            entry.result().detail(),
            entry.at(),
            dueAt);
  }
}
