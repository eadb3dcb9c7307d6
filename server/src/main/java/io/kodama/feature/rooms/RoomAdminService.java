package io.kodama.feature.rooms;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.api.MembershipNotifier;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.protocol.ApplicationData;
import io.kodama.core.rest.ApiException;
import io.kodama.core.room.RoomSettingsChange;
import io.kodama.core.store.Actor;
import io.kodama.core.store.RoomStore;
import io.kodama.feature.rooms.RoomAdminStore.TransferResult;
import io.kodama.model.EventPublishers;
import io.kodama.model.PostsFrom;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.version.ClusterVersions;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Renames, archives, transfers and deletes rooms, and notifies their members. The caller must have
 * checked permissions. Thread-safe and blocking.
 */
public record RoomAdminService(
    RoomAdminStore store,
    RoomStore rooms,
    RoomChangePublisher publisher,
    MembershipNotifier membershipNotifier,
    InstantSource clock) {

  public void rename(RoomId room, String name, UserId actor) {
    rooms.rename(room, name, actor, clock.instant());
    publishUpdate(room);
  }

  /** Archives a room, which makes it read-only, or unarchives it. */
  public void setArchived(RoomId room, boolean archived, Actor actor) {
    if (store.setArchived(room, archived, actor, clock.instant())) {
      publishUpdate(room);
    }
  }

  /** Replaces the application data with a valid value. Members are not notified. */
  public void setData(RoomId room, JsonNode data) {
    new RoomSettingsChange(store.database(), room).setData(ApplicationData.toStored(data));
  }

  ClusterVersions versions() {
    return store.database().versions();
  }

  void makePrivate(RoomId room) {
    if (store.makePrivate(room)) {
      publishUpdate(room);
    }
  }

  void setSlowMode(RoomId room, int seconds) {
    if (store.setSlowMode(room, seconds)) {
      publishUpdate(room);
    }
  }

  public void setTopic(RoomId room, String topic) {
    if (store.setTopic(room, topic)) {
      publishUpdate(room);
    }
  }

  void setPostsFrom(RoomId room, PostsFrom from) {
    if (store.setPostsFrom(room, from)) {
      publishUpdate(room);
    }
  }

  void setMembersManage(RoomId room, boolean on) {
    if (store.setMembersManage(room, on)) {
      publishUpdate(room);
    }
  }

  void setEventPublishers(RoomId room, EventPublishers from) {
    if (rooms.setPublishers(room, from)) {
      publishUpdate(room);
    }
  }

  private void publishUpdate(RoomId room) {
    rooms.find(room).ifPresent(found -> publisher.publish(new RoomChange.Updated(found)));
  }

  public void transferOwnership(RoomId room, UserId newOwner, Actor actor) {
    switch (store.transferOwnership(room, newOwner, actor, clock.instant())) {
      case TransferResult.Done(Optional<UserId> previousOwner, boolean joined) -> {
        List<RoomChange> changes = new ArrayList<>();
        previousOwner.ifPresent(
            owner -> changes.add(new RoomChange.RoleChanged(room, owner, Role.ADMIN)));
        changes.add(new RoomChange.RoleChanged(room, newOwner, Role.OWNER));
        if (joined) {
          rooms
              .find(room)
              .ifPresent(
                  found ->
                      publisher.publish(
                          RoomChangePublisher.membersAdded(found, List.of(newOwner))));
          membershipNotifier.membersChanged(room);
        }
        publisher.publish(changes);
      }
      case TransferResult.Unchanged() -> {}
      case TransferResult.NotMember() ->
          throw ApiException.invalid(
              "The new owner must be a member of the room, unless only guests and bots are left.");
      case TransferResult.IsBot() ->
          throw ApiException.notAllowed("A bot cannot own a room. Choose another user.");
      case TransferResult.IsManaged() -> throw noRolesInManagedRoom();
      case TransferResult.Banned() -> throw RoomAccess.banned();
      case TransferResult.UnknownUser() -> throw ApiException.notFound("user");
      case TransferResult.UnknownRoom() -> throw RoomAccess.notFound();
    }
  }

  void delete(RoomId room, Actor actor) {
    rooms.delete(room, actor, clock.instant());
    publisher.publish(new RoomChange.Deleted(room));
  }

  static ApiException noRolesInManagedRoom() {
    return ApiException.invalid("A managed room has no owner and no room admins.");
  }
}
