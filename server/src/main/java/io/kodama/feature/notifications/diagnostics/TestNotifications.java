package io.kodama.feature.notifications.diagnostics;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.feature.notifications.diagnostics.DeliveryFacts.KnownDevice;
import io.kodama.feature.notifications.diagnostics.DeliveryReport.DeviceReport;
import io.kodama.feature.notifications.store.DirectPushStore;
import io.kodama.feature.notifications.store.PushResult;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Queues a test notification and waits for the results. Blocks for up to 15 seconds. */
public record TestNotifications(ChatDatabase database, InstantSource clock) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final int MAX_POLLS = 60;

  List<DeviceReport> send(UserId user) {
    // Listed first, because the test removes a subscription that has expired.
    List<KnownDevice> devices = new DeliveryFacts(database).listDevices(user);
    DirectPushStore store = new DirectPushStore(database);
    Map<DeviceId, PushResult> results =
        awaitResults(store, store.enqueueTest(user, clock.instant()));
    List<DeviceReport> reports = new ArrayList<>();
    for (KnownDevice device : devices) {
      PushResult result = results.get(device.id());
      if (result != null) {
        reports.add(
            new DeviceReport(
                device.id(),
                device.client(),
                device.push(),
                null,
                result.outcome(),
                result.detail(),
                null,
                null));
      }
    }
    return reports;
  }

  private static Map<DeviceId, PushResult> awaitResults(DirectPushStore store, List<Long> ids) {
    Map<DeviceId, PushResult> results = store.findResults(ids);
    try {
      for (int i = 0;
          i < MAX_POLLS
              && results.values().stream()
                  .anyMatch(result -> result.type() == PushResult.Type.PENDING);
          i++) {
        Thread.sleep(POLL_INTERVAL);
        results = store.findResults(ids);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return results;
  }
}
