package io.kodama.feature.rooms;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.api.MembershipNotifier;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.rest.ApiException;
import io.kodama.core.store.Actor;
import io.kodama.core.store.RoomStore;
import io.kodama.feature.rooms.RoomAdminStore.TransferResult;
import io.kodama.model.EventPublishers;
import io.kodama.model.PostsFrom;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.http.ErrorReason;
import io.kodama.platform.version.ClusterVersions;
import io.kodama.platform.version.GatedFeature;
import io.kodama.platform.version.Release;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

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

  public static final GatedFeature EXPECTED_DATA =
      new GatedFeature(
          "expected_data",
          Release.V0_6_0,
          "Changing a room with expected_data",
          "It ignores the precondition.");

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

  /** Replaces the application data with a valid value. */
  public void setData(RoomId room, JsonNode data, Actor actor) {
    update(new RoomUpdate(room, null, data, null, null), actor);
  }

  public void transferOwnership(RoomId room, UserId newOwner, Actor actor) {
    update(new RoomUpdate(room, newOwner, null, null, null), actor);
  }

  void update(RoomUpdate update, Actor actor) {
    if (update.expectedData() != null) {
      versions().require(EXPECTED_DATA);
    }
    RoomId room = update.room();
    switch (update.apply(store.database(), actor, clock.instant())) {
      case RoomUpdate.Result.Attempted(
              var transfer,
              boolean changedData,
              boolean changedArchived) -> {
        completeTransfer(room, transfer);
        if (changedData || changedArchived) {
          publishUpdate(room, changedData ? rooms.findData(room) : null);
        }
      }
      case RoomUpdate.Result.PreconditionFailed() ->
          throw ApiException.of(
                  ApiException.Code.CHANGED,
                  "The room was not changed, because its data differs from expected_data. Read the room again.")
              .withReason(ErrorReason.DATA_CHANGED);
    }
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
    publishUpdate(room, null);
  }

  private void publishUpdate(RoomId room, @Nullable String changedData) {
    rooms
        .find(room)
        .ifPresent(found -> publisher.publish(new RoomChange.Updated(found, changedData)));
  }

  private void publishTransfer(RoomId room, TransferResult.Done transfer) {
    UserId newOwner = transfer.newOwner();
    List<RoomChange> changes = new ArrayList<>();
    transfer
        .previousOwner()
        .ifPresent(owner -> changes.add(new RoomChange.RoleChanged(room, owner, Role.ADMIN)));
    changes.add(new RoomChange.RoleChanged(room, newOwner, Role.OWNER));
    if (transfer.joined()) {
      rooms
          .find(room)
          .ifPresent(
              found ->
                  publisher.publish(RoomChangePublisher.membersAdded(found, List.of(newOwner))));
      membershipNotifier.membersChanged(room);
    }
    publisher.publish(changes);
  }

  private void completeTransfer(RoomId room, TransferResult result) {
    switch (result) {
      case TransferResult.Done done -> publishTransfer(room, done);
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
