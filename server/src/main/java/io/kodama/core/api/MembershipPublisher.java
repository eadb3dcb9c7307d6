package io.kodama.core.api;

import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.RemoveMemberResult;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.List;

/** Publishes joins and leaves to the user's own connections and to the other room members. */
public record MembershipPublisher(
    RoomStore rooms, RoomChangePublisher publisher, MembershipNotifier membershipNotifier) {

  public void publishJoined(UserId user, List<RoomId> joined) {
    for (RoomId id : joined) {
      rooms
          .find(id)
          .ifPresent(
              room -> publisher.publish(RoomChangePublisher.membersAdded(room, List.of(user))));
      membershipNotifier.membersChanged(id);
    }
  }

  public void publishLeft(UserId user, RoomId room, RemoveMemberResult outcome) {
    publisher.publishRemoval(room, user, outcome);
    membershipNotifier.membersChanged(room);
  }
}
