package io.kodama.core.api;

import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange;
import io.kodama.core.rest.Waits;
import io.kodama.core.store.RoomStore.Removed;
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
public final class Announcements {

  private static final Logger LOG = LoggerFactory.getLogger(Announcements.class);

  /** Slightly longer than the delivery timeout. */
  private static final Duration WAIT = Duration.ofSeconds(3);

  private static final int USERS_AT_ONCE = 1_000;

  private final Delivery delivery;

  public Announcements(Delivery delivery) {
    this.delivery = delivery;
  }

  public void changed(RoomChange change) {
    changed(List.of(change));
  }

  public void changed(List<RoomChange> changes) {
    CompletableFuture<?>[] applied =
        changes.stream()
            .map(change -> delivery.changed(change).toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new);
    Waits.result(CompletableFuture.allOf(applied), WAIT, "telling the gateways of a change");
  }

  /** Publishes the removal of a member and, if the owner left, the change of owner. */
  public void removed(RoomId room, UserId user, Removed removed) {
    switch (removed) {
      case Removed.Left(Optional<UserId> newOwner) -> {
        List<RoomChange> changes = new ArrayList<>();
        changes.add(new RoomChange.MembersRemoved(room, List.of(user)));
        newOwner.ifPresent(
            owner -> changes.add(new RoomChange.RoleChanged(room, owner, Role.OWNER)));
        changed(changes);
      }
      case Removed.NotMember() -> {}
    }
  }

  /** Returns the changes that add users to a room, split into batches of bounded size. */
  public static List<RoomChange> added(Room room, List<UserId> users) {
    List<RoomChange> changes = new ArrayList<>();
    for (int from = 0; from < users.size(); from += USERS_AT_ONCE) {
      int to = Math.min(users.size(), from + USERS_AT_ONCE);
      changes.add(new RoomChange.MembersAdded(room, List.copyOf(users.subList(from, to))));
    }
    return changes;
  }

  /** Publishes an ephemeral signal without waiting. */
  void signal(RoomSignal signal) {
    logIfLost(delivery.signal(signal));
  }

  /** Notifies the user's devices of a change of the user's private state, without waiting. */
  public void stateChanged(UserId user, StateChange.Topic topic, @Nullable RoomId room) {
    logIfLost(delivery.stateChanged(new StateChange(user, topic, room)));
  }

  private static void logIfLost(CompletionStage<Void> published) {
    published.exceptionally(
        e -> {
          LOG.atDebug().setCause(e).log("a signal was lost");
          return null;
        });
  }
}
