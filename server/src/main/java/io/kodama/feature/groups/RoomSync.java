package io.kodama.feature.groups;

import io.kodama.core.api.MembershipPublisher;
import io.kodama.core.delivery.RoomChange;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.ScheduledJob;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Adds group members to the groups' rooms, removes former members, and publishes the changes to the
 * gateways.
 */
record RoomSync(RoomSyncStore store, MembershipPublisher memberships, InstantSource clock) {

  private static final Job JOB =
      Job.delayed("group-room-sync", Duration.ofSeconds(2))
          .formerly("group-rooms")
          .skipping(TextKey.SKIPPED_GROUP_SYNC);

  ScheduledJob start(JobRunner jobs) {
    ItemGuard guard = jobs.deferringGuard(JOB, store.database());
    return jobs.drain(
        JOB,
        store.database().commitMonitor().changes("group_sync_queue"),
        _ -> store.backlog(),
        () -> drain(guard));
  }

  private void drain(ItemGuard guard) {
    Optional<RoomId> room = store.nextRoom(0);
    while (room.isPresent()) {
      RoomId id = room.get();
      guard.runOne(
          "room " + id, () -> publish(id, store.applyBatch(id, clock.instant())), () -> {});
      room = store.nextRoom(id.value());
    }
  }

  private void publish(RoomId id, RoomSyncStore.Batch batch) {
    List<RoomChange> changes = new ArrayList<>();
    if (!batch.removed().isEmpty()) {
      changes.add(new RoomChange.MembersRemoved(id, batch.removed()));
    }
    if (!batch.added().isEmpty()) {
      memberships
          .rooms()
          .find(id)
          .ifPresent(room -> changes.add(new RoomChange.MembersAdded(room, batch.added())));
    }
    batch
        .newOwner()
        .ifPresent(owner -> changes.add(new RoomChange.RoleChanged(id, owner, Role.OWNER)));
    if (!changes.isEmpty()) {
      memberships.publisher().publish(changes);
      memberships.membershipNotifier().membersChanged(id);
    }
  }
}
