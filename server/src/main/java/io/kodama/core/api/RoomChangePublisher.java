package io.kodama.core.api;

import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange;
import io.kodama.core.rest.TimedWaits;
import io.kodama.core.rules.SendingRules;
import io.kodama.core.store.RoomStore.RemoveMemberResult;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes committed room changes to the gateways and waits until they have applied them. Once the
 * caller has its response, a removed member receives no more messages and an added member receives
 * all of them. The wait is bounded. A gateway that missed a change picks it up when it reconciles
 * with the store.
 */
public record RoomChangePublisher(Delivery delivery, SendingRules rules) {

  private static final Logger LOG = LoggerFactory.getLogger(RoomChangePublisher.class);

  /** Slightly longer than the delivery timeout. */
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private static final int BATCH_SIZE = 1_000;

  public void publish(RoomChange change) {
    publish(List.of(change));
  }

  public void publish(List<RoomChange> changes) {
    rules.refreshFor(changes);
    CompletableFuture<?>[] applied =
        changes.stream()
            .map(change -> delivery.publishChange(change).toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new);
    TimedWaits.await(CompletableFuture.allOf(applied), TIMEOUT, "Room change notification");
  }

  /** Publishes the removal of a member and, if the owner left, the change of owner. */
  public void publishRemoval(RoomId room, UserId user, RemoveMemberResult removed) {
    switch (removed) {
      case RemoveMemberResult.Left(Optional<UserId> newOwner) -> {
        List<RoomChange> changes = new ArrayList<>();
        changes.add(new RoomChange.MembersRemoved(room, List.of(user)));
        newOwner.ifPresent(
            owner -> changes.add(new RoomChange.RoleChanged(room, owner, Role.OWNER)));
        publish(changes);
      }
      case RemoveMemberResult.NotMember() -> {}
    }
  }

  /** Returns the changes that add users to a room, split into batches of bounded size. */
  public static List<RoomChange> membersAdded(Room room, List<UserId> users) {
    List<RoomChange> changes = new ArrayList<>();
    for (int from = 0; from < users.size(); from += BATCH_SIZE) {
      int to = Math.min(users.size(), from + BATCH_SIZE);
      changes.add(new RoomChange.MembersAdded(room, List.copyOf(users.subList(from, to))));
    }
    return changes;
  }

  /** Publishes an ephemeral signal without waiting. */
  public void publishSignal(RoomSignal signal) {
    logIfLost(delivery.publishSignal(signal));
  }

  /** Notifies the user's devices of a change of the user's private state, without waiting. */
  public void publishStateChange(UserId user, StateChange.Topic topic, @Nullable RoomId room) {
    logIfLost(delivery.publishStateChange(new StateChange(user, topic, room)));
  }

  /** Sends the new revision of the sidebar to the user's devices, without waiting. */
  public void publishSidebarChange(UserId user, long rev) {
    logIfLost(delivery.publishStateChange(StateChange.ofSidebar(user, rev)));
  }

  private static void logIfLost(CompletionStage<Void> published) {
    published.exceptionally(
        e -> {
          LOG.atDebug().setCause(e).log("Failed to publish a signal");
          return null;
        });
  }
}
