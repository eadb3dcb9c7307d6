package io.kodama.feature.integrations.outgoing;

import io.kodama.feature.integrations.outgoing.ListenerStore.Excluded;
import io.kodama.feature.integrations.outgoing.ListenerStore.OwnerInRoom;
import io.kodama.feature.integrations.outgoing.ListenerStore.Task;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.outbound.FairShare;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Limits the concurrent deliveries of this process. Owners share the total fairly, and the rooms of
 * one owner share that owner's part in the same way. Thread-safe.
 */
final class Slots {

  static final int TOTAL = 512;
  static final int PER_OWNER = 64;

  private final FairShare<UserId> owners = new FairShare<>(TOTAL, PER_OWNER);
  private final Map<UserId, FairShare<RoomId>> rooms = new HashMap<>();

  synchronized boolean isFull() {
    return owners.isFull();
  }

  synchronized boolean isIdle() {
    return owners.isIdle();
  }

  /** Returns the webhooks that cannot have a slot now. */
  synchronized Excluded excluded() {
    List<OwnerInRoom> saturated =
        rooms.entrySet().stream()
            .flatMap(
                owner ->
                    owner.getValue().saturated().stream()
                        .map(room -> new OwnerInRoom(owner.getKey(), room)))
            .toList();
    return new Excluded(owners.saturated(), saturated);
  }

  /** Acquires a slot for a task that the latest {@link #excluded} did not exclude. */
  synchronized void acquire(Task task) {
    FairShare<RoomId> own =
        rooms.computeIfAbsent(task.owner(), _ -> new FairShare<>(PER_OWNER, ListenerStore.MOST));
    if (!owners.tryAcquire(task.owner()) || !own.tryAcquire(task.roomId())) {
      throw new IllegalStateException("no slot for outgoing webhook " + task.id());
    }
  }

  synchronized void release(Task task) {
    owners.release(task.owner());
    rooms.computeIfPresent(
        task.owner(),
        (_, own) -> {
          own.release(task.roomId());
          return own.isIdle() ? null : own;
        });
  }
}
