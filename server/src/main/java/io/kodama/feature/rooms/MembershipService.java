package io.kodama.feature.rooms;

import io.kodama.core.api.MembershipPublisher;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.rules.ActingAs;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.store.RoomStore.PutMemberResult;
import io.kodama.core.store.RoomStore.SetDirectResult;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Adds and removes room members, and publishes the changes. Thread-safe and blocking. */
public record MembershipService(
    RoomStore rooms,
    RoomAccess access,
    RoomChangePublisher roomChanges,
    MembershipPublisher publisher,
    InstantSource clock) {
  /** Joins a channel, if the user may. Also succeeds for a member of any room. */
  public void join(RoomId room, UserId user) {
    Optional<Membership> membership = rooms.findMembership(room, user);
    if (membership.isPresent()) {
      // Only a user who could join without the group may stay after leaving the group.
      if (membership.get().room().type() == RoomType.CHANNEL
          && !access.visibility().isGuest(user)) {
        setDirect(room, user, true);
      }
      return;
    }
    access
        .guard()
        .require(
            access.requireChannel(room, user), user, ActingAs.USER, new RoomAction.Join(false));
    PutMemberResult result =
        rooms.joinChannel(room, user, clock.instant()).orElseThrow(RoomAccess::notFound);
    if (result == PutMemberResult.BANNED) {
      throw RoomAccess.banned();
    }
    if (result == PutMemberResult.ADDED) {
      publisher.publishJoined(user, List.of(room));
    }
  }

  /** Leaves a group or a channel. */
  public void leave(RoomId room, UserId user) {
    access.require(room, user, new RoomAction.Leave());
    remove(room, user, user);
  }

  /** Adds a member or changes a role. The caller must have checked the actor's permissions. */
  public PutMemberResult put(RoomId room, UserId user, Role role, UserId actor) {
    PutMemberResult result = rooms.putMember(room, user, role, actor, clock.instant());
    if (result == PutMemberResult.ADDED) {
      publisher.publishJoined(user, List.of(room));
    } else if (result == PutMemberResult.ROLE_CHANGED) {
      roomChanges.publish(new RoomChange.RoleChanged(room, user, role));
    }
    return result;
  }

  /** Changes a role, and never adds back a member who was removed concurrently. */
  PutMemberResult changeRole(RoomId room, UserId user, Role role) {
    PutMemberResult result = rooms.changeRole(room, user, role, clock.instant());
    if (result == PutMemberResult.ROLE_CHANGED) {
      roomChanges.publish(new RoomChange.RoleChanged(room, user, role));
    }
    return result;
  }

  /** Adds or removes the direct source. The caller must have checked the actor's permissions. */
  SetDirectResult setDirect(RoomId room, UserId user, boolean direct) {
    SetDirectResult result = rooms.setDirect(room, user, direct, clock.instant());
    if (result == SetDirectResult.CHANGED) {
      publisher.membershipNotifier().membersChanged(room);
    }
    return result;
  }

  /** Removes a member. The caller must have checked the actor's permissions. */
  public void remove(RoomId room, UserId user, UserId actor) {
    publisher.publishLeft(user, room, rooms.removeMember(room, user, actor, clock.instant()));
  }
}
