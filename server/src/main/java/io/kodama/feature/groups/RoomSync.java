package io.kodama.feature.groups;

import io.kodama.core.api.MembershipPublisher;
import io.kodama.core.delivery.RoomChange;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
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
      Job.delayed("group-room-sync", Duration.ofSeconds(2)).formerly("group-rooms");

  ScheduledJob start(JobRunner jobs) {
    return jobs.drain(
        JOB,
        store.database().commitMonitor().changes("group_sync_queue"),
        _ -> store.backlog(),
        this::drain);
  }

  private void drain() {
    Optional<RoomId> room = store.nextRoom(0);
    while (room.isPresent()) {
      publish(room.get(), store.applyBatch(room.get(), clock.instant()));
      room = store.nextRoom(room.get().value());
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
