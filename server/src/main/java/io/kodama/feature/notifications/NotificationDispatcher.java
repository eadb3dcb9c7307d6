package io.kodama.feature.notifications;

import static java.util.stream.Collectors.groupingBy;

import io.kodama.feature.notifications.push.NotificationQueue;
import io.kodama.feature.notifications.store.PendingNotificationStore;
import io.kodama.feature.notifications.store.PendingNotificationStore.Lease;
import io.kodama.feature.notifications.store.PendingNotificationStore.LeaseResult;
import io.kodama.model.PushKind;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;

/**
 * Enqueues pending notifications that are due. Not thread-safe; blocks.
 *
 * @param kinds the kinds that have a configured service; notifications of other kinds are discarded
 */
record NotificationDispatcher(
    PendingNotificationStore store,
    NotificationQueue queue,
    Set<PushKind> kinds,
    InstantSource clock,
    Metrics metrics) {

  private static final int BATCH_SIZE = 2_000;

  /** The time allowed for queueing and sending. After it, the notifications become due again. */
  private static final Duration LEASE = Duration.ofMinutes(1);

  /** The delay when the queue is full. */
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  void dispatch() throws InterruptedException {
    List<Lease> due;
    boolean hasCapacity = true;
    do {
      Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
      due = store.leaseDue(now, now.plus(LEASE), BATCH_SIZE);
      for (var ofKind : due.stream().collect(groupingBy(Lease::kind)).entrySet()) {
        hasCapacity &= enqueue(ofKind.getKey(), ofKind.getValue(), now);
      }
    } while (due.size() == BATCH_SIZE && hasCapacity);
  }

  private boolean enqueue(PushKind kind, List<Lease> notifications, Instant now)
      throws InterruptedException {
    if (!kinds.contains(kind)) {
      store.release(
          notifications.stream().map(n -> new LeaseResult(n, LeaseResult.ALL, now, 0)).toList(),
          now);
      return true;
    }
    for (int from = 0; from < notifications.size(); from += NotificationQueue.BATCH_SIZE) {
      List<Lease> batch =
          List.copyOf(
              notifications.subList(
                  from, Math.min(from + NotificationQueue.BATCH_SIZE, notifications.size())));
      if (!queue.offer(kind, batch)) {
        List<Lease> left = notifications.subList(from, notifications.size());
        store.release(
            left.stream()
                .map(n -> new LeaseResult(n, 0, now.plus(RETRY_DELAY), LeaseResult.UNCHANGED))
                .toList(),
            now);
        return false;
      }
      PushStage.QUEUED.record(metrics, kind, batch.size());
    }
    return true;
  }
}
