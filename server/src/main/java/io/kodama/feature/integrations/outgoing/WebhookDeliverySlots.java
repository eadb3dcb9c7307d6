package io.kodama.feature.integrations.outgoing;

import io.kodama.feature.integrations.outgoing.OutgoingWebhookStore.Exclusions;
import io.kodama.feature.integrations.outgoing.OutgoingWebhookStore.LeasedWebhook;
import io.kodama.feature.integrations.outgoing.OutgoingWebhookStore.OwnerInRoom;
import io.kodama.model.RoomId;
import io.kodama.platform.outbound.FairShareLimiter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Limits the concurrent deliveries of this process. Owners share the total fairly, and the rooms of
 * one owner share that owner's part in the same way. Thread-safe.
 */
final class WebhookDeliverySlots {

  static final int MAX_TOTAL = 512;
  static final int MAX_PER_OWNER = 64;

  private final FairShareLimiter<Long> owners = new FairShareLimiter<>(MAX_TOTAL, MAX_PER_OWNER);
  private final Map<Long, FairShareLimiter<RoomId>> rooms = new HashMap<>();

  /** Returns the webhooks that cannot have a slot now. */
  synchronized Exclusions excluded() {
    List<OwnerInRoom> saturated =
        rooms.entrySet().stream()
            .flatMap(
                owner ->
                    owner.getValue().saturated().stream()
                        .map(room -> new OwnerInRoom(owner.getKey(), room)))
            .toList();
    return new Exclusions(owners.saturated(), saturated);
  }

  /** Acquires a slot for a task that the latest {@link #excluded} did not exclude. */
  synchronized void acquire(LeasedWebhook task) {
    FairShareLimiter<RoomId> own =
        rooms.computeIfAbsent(
            task.owner(),
            _ -> new FairShareLimiter<>(MAX_PER_OWNER, OutgoingWebhookStore.MAX_WEBHOOKS_PER_ROOM));
    if (!owners.tryAcquire(task.owner()) || !own.tryAcquire(task.roomId())) {
      throw new IllegalStateException("No delivery slot for outgoing webhook " + task.id());
    }
  }

  synchronized void release(LeasedWebhook task) {
    owners.release(task.owner());
    rooms.computeIfPresent(
        task.owner(),
        (_, own) -> {
          own.release(task.roomId());
          return own.isIdle() ? null : own;
        });
  }
}
