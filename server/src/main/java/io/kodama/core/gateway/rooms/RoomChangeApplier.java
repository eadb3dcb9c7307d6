package io.kodama.core.gateway.rooms;

import io.kodama.core.delivery.RoomChange;
import io.kodama.core.gateway.call.CallRouter;
import io.kodama.core.gateway.live.LiveEventService;
import io.kodama.core.gateway.ports.ConnectionIndex;
import io.kodama.core.gateway.ports.GatewayPorts;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.Backoff;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies committed room and membership changes to open connections. A removal takes effect
 * immediately. The store is then queried in case the user has rejoined, because notifications from
 * two servers may arrive out of commit order. An addition is verified against the store first, and
 * is cancelled by a removal that arrives in between.
 *
 * <p>Thread-safe and non-blocking. The returned stages complete when all affected connections have
 * applied the change.
 */
public final class RoomChangeApplier {

  private static final Logger LOG = LoggerFactory.getLogger(RoomChangeApplier.class);

  private final ConnectionIndex<? extends RoomConnection> connections;
  private final RoomFeeds feeds;
  private final RoomStore rooms;
  private final MessageStore messages;
  private final JoinBacklog backlog;
  private final ArchivedRooms archive;
  private final LiveEventService live;
  private final CallRouter calls;
  private final Executor virtualThreads;

  public RoomChangeApplier(
      ConnectionIndex<? extends RoomConnection> connections,
      RoomFeeds feeds,
      GatewayPorts ports,
      ArchivedRooms archive,
      LiveEventService live,
      CallRouter calls,
      Executor virtualThreads) {
    this.connections = connections;
    this.feeds = feeds;
    this.rooms = ports.rooms();
    this.messages = ports.messages();
    this.backlog = new JoinBacklog(messages, ports.changes());
    this.archive = archive;
    this.live = live;
    this.calls = calls;
    this.virtualThreads = virtualThreads;
  }

  CompletionStage<Void> apply(RoomChange change) {
    live.onRoomChanged(change.roomId());
    return switch (change) {
      case RoomChange.MembersAdded(Room room, List<UserId> users) -> added(room, users);
      case RoomChange.MembersRemoved(RoomId room, List<UserId> users) -> removed(room, users);
      case RoomChange.Deleted(RoomId room) -> deleted(room);
      case RoomChange.Updated(Room room, var data) -> updated(room, data);
      case RoomChange.RoleChanged(RoomId room, UserId user, var role) ->
          broadcast(room, ServerFrames.roleChanged(room, user, role));
    };
  }

  private CompletionStage<Void> updated(Room room, @Nullable String data) {
    archive.update(room);
    return broadcast(room.roomId(), ServerFrames.roomUpdated(room, data));
  }

  private CompletionStage<Void> broadcast(RoomId room, byte[] frame) {
    feeds.broadcast(RoomFrame.signal(room, frame));
    return CompletableFuture.completedFuture(null);
  }

  /** Subscribes the connections of users who joined a room. */
  private CompletionStage<Void> added(Room room, Collection<UserId> users) {
    List<RoomConnection> affected = localConnections(users);
    if (affected.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    forEachOnLoop(
        affected,
        connection ->
            connection.applyRoomChange(
                () -> connection.subscriptions().markPending(room.roomId())));
    CompletableFuture<Void> applied = new CompletableFuture<>();
    virtualThreads.execute(
        () -> {
          try {
            withRetry(room.roomId(), () -> verifyAndSubscribe(room, users, affected))
                .whenComplete((done, failure) -> applied.complete(null));
          } catch (Exception e) {
            LOG.atError()
                .addKeyValue("roomId", room.roomId())
                .setCause(e)
                .log("Failed to subscribe new members on this gateway; will retry");
            applied.complete(null);
          }
        });
    return applied;
  }

  /**
   * Retries until the store is available, because an added member must be subscribed however long
   * the outage lasts. Runs on a virtual thread.
   */
  private static <T> T withRetry(RoomId room, Callable<T> query) throws Exception {
    Backoff backoff =
        new Backoff(Duration.ofMillis(50), Duration.ofSeconds(2), RandomGenerator.getDefault());
    while (true) {
      try {
        return query.call();
      } catch (StoreUnavailableException e) {
        LOG.atWarn()
            .addKeyValue("roomId", room)
            .log("Membership check is waiting for the database: {}", e.toString());
        Thread.sleep(backoff.next());
      }
    }
  }

  private CompletableFuture<Void> verifyAndSubscribe(
      Room room, Collection<UserId> users, List<RoomConnection> affected)
      throws InterruptedException {
    RoomFeed roomFeed = feeds.retain(List.of(room.roomId())).getFirst();
    try {
      roomFeed.subscribed().get();
      Set<UserId> members = new HashSet<>(rooms.filterMembers(room.roomId(), users));
      RoomHead newest = messages.findHeads(List.of(room.roomId())).get(room.roomId());
      if (newest == null) {
        return CompletableFuture.completedFuture(null); // the room has been deleted
      }
      feeds.initialize(Map.of(roomFeed, newest));
      byte[] frame = ServerFrames.roomAdded(room);
      affected.forEach(connection -> feeds.retain(List.of(room.roomId())));
      Queue<RoomSubscription> behind = new ConcurrentLinkedQueue<>();
      Consumer<RoomConnection> subscribe =
          connection -> {
            RoomSubscription added =
                subscribeIfMember(connection, roomFeed, newest, members, frame);
            if (added != null && added.after() > room.lastSeq()) {
              behind.add(added);
              virtualThreads.execute(() -> sendBacklog(room, roomFeed, behind));
            }
          };
      return forEachOnLoop(
          affected,
          connection -> {
            if (!connection.applyRoomChange(() -> subscribe.accept(connection))) {
              feeds.release(List.of(roomFeed));
            }
          });
    } catch (ExecutionException e) {
      throw new IllegalStateException("unexpected subscription failure", e);
    } finally {
      feeds.release(List.of(roomFeed));
    }
  }

  /** Calls for one addition take turns, so that its subscriptions share few reads. */
  private void sendBacklog(Room room, RoomFeed feed, Queue<RoomSubscription> behind) {
    synchronized (behind) {
      try {
        while (!behind.isEmpty()) {
          List<RoomSubscription> batch =
              Stream.generate(behind::remove).limit(behind.size()).toList();
          behind.addAll(withRetry(room.roomId(), () -> backlog.send(feed, room.lastSeq(), batch)));
        }
      } catch (Exception e) {
        LOG.atError()
            .addKeyValue("roomId", room.roomId())
            .setCause(e)
            .log(
                "Failed to send recent messages to new members; they will sync after the next one");
      }
    }
  }

  /**
   * Runs on the connection's loop once the connection is open. Returns the new subscription, if
   * any.
   */
  private @Nullable RoomSubscription subscribeIfMember(
      RoomConnection connection,
      RoomFeed feed,
      RoomHead newest,
      Set<UserId> members,
      byte[] frame) {
    if (connection.isOpen()
        && members.contains(connection.userId())
        && connection.subscriptions().subscribeIfPending(feed, newest)) {
      connection.send(frame);
      calls.sendCall(connection, feed.roomId());
      return connection.subscriptions().find(feed.roomId());
    }
    feeds.release(List.of(feed));
    return null;
  }

  /** Unsubscribes the connections of users who left a room. */
  CompletionStage<Void> removed(RoomId room, Collection<UserId> users) {
    List<RoomConnection> affected = localConnections(users);
    if (affected.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    byte[] frame = ServerFrames.roomRemoved(room);
    CompletableFuture<Void> applied =
        forEachOnLoop(affected, connection -> leave(connection, room, frame));
    applied.thenRun(() -> virtualThreads.execute(() -> resubscribeRejoined(room, users)));
    return applied;
  }

  private void resubscribeRejoined(RoomId roomId, Collection<UserId> users) {
    try {
      List<UserId> members = withRetry(roomId, () -> rooms.filterMembers(roomId, users));
      if (!members.isEmpty()) {
        withRetry(roomId, () -> rooms.find(roomId)).ifPresent(room -> added(room, members));
      }
    } catch (Exception e) {
      LOG.atError()
          .addKeyValue("roomId", roomId)
          .setCause(e)
          .log("Failed to recheck the membership of removed users");
    }
  }

  private CompletionStage<Void> deleted(RoomId room) {
    byte[] frame = ServerFrames.roomDeleted(room);
    return connections.forEachOnLoop(connection -> leave(connection, room, frame));
  }

  /** Runs on the connection's loop. */
  private static void leave(RoomConnection connection, RoomId room, byte[] frame) {
    connection.applyRoomChange(
        () -> {
          if (connection.leaveRoom(room)) {
            connection.send(frame);
          }
        });
  }

  private List<RoomConnection> localConnections(Collection<UserId> users) {
    return users.stream()
        .<RoomConnection>flatMap(user -> connections.ofUser(user).stream())
        .toList();
  }

  /** Runs an action for each connection on its event loop, with one task per loop. */
  private static CompletableFuture<Void> forEachOnLoop(
      List<RoomConnection> affected, Consumer<RoomConnection> action) {
    return CompletableFuture.allOf(
        affected.stream().collect(Collectors.groupingBy(RoomConnection::shard)).entrySet().stream()
            .map(
                loop ->
                    CompletableFuture.runAsync(
                        () -> loop.getValue().forEach(action), loop.getKey()))
            .toArray(CompletableFuture<?>[]::new));
  }
}
