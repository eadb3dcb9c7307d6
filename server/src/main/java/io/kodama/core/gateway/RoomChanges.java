package io.kodama.core.gateway;

import io.kodama.core.delivery.RoomChange;
import io.kodama.core.gateway.live.LiveEvents;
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
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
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
public final class RoomChanges {

  private static final Logger LOG = LoggerFactory.getLogger(RoomChanges.class);

  private final Connections connections;
  private final RoomFeeds feeds;
  private final RoomStore rooms;
  private final MessageStore messages;
  private final Archive archive;
  private final LiveEvents live;
  private final Executor virtualThreads;

  RoomChanges(
      Connections connections,
      RoomFeeds feeds,
      RoomStore rooms,
      MessageStore messages,
      Archive archive,
      LiveEvents live,
      Executor virtualThreads) {
    this.connections = connections;
    this.feeds = feeds;
    this.rooms = rooms;
    this.messages = messages;
    this.archive = archive;
    this.live = live;
    this.virtualThreads = virtualThreads;
  }

  CompletionStage<Void> apply(RoomChange change) {
    live.changed(change.roomId());
    return switch (change) {
      case RoomChange.MembersAdded(Room room, List<UserId> users) -> added(room, users);
      case RoomChange.MembersRemoved(RoomId room, List<UserId> users) -> removed(room, users);
      case RoomChange.Deleted(RoomId room) -> deleted(room);
      case RoomChange.Updated(Room room) -> updated(room);
      case RoomChange.RoleChanged(RoomId room, UserId user, var role) ->
          tell(room, ServerFrames.roleChanged(room, user, role));
    };
  }

  private CompletionStage<Void> updated(Room room) {
    archive.hear(room);
    return tell(room.roomId(), ServerFrames.roomUpdated(room));
  }

  private CompletionStage<Void> tell(RoomId room, byte[] frame) {
    feeds.tell(RoomFrame.signal(room, frame, null));
    return CompletableFuture.completedFuture(null);
  }

  /** Subscribes the connections of users who joined a room. */
  CompletionStage<Void> added(Room room, Collection<UserId> users) {
    List<Connection> concerned = here(users);
    if (concerned.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    each(
        concerned, connection -> connection.change(() -> connection.seats().expect(room.roomId())));
    CompletableFuture<Void> applied = new CompletableFuture<>();
    virtualThreads.execute(
        () -> {
          try {
            patiently(room.roomId(), () -> lookUp(room, users, concerned))
                .whenComplete((done, failure) -> applied.complete(null));
          } catch (Exception e) {
            LOG.atError()
                .addKeyValue("roomId", room.roomId())
                .setCause(e)
                .log("members could not be added here; they are when they connect again");
            applied.complete(null);
          }
        });
    return applied;
  }

  /**
   * Retries until the store is available, because an added member must be subscribed however long
   * the outage lasts. Runs on a virtual thread.
   */
  private static <T> T patiently(RoomId room, Callable<T> question) throws Exception {
    Backoff backoff =
        new Backoff(Duration.ofMillis(50), Duration.ofSeconds(2), RandomGenerator.getDefault());
    while (true) {
      try {
        return question.call();
      } catch (StoreUnavailableException e) {
        LOG.atWarn()
            .addKeyValue("roomId", room)
            .log("members wait for the store: {}", e.toString());
        Thread.sleep(backoff.next());
      }
    }
  }

  private CompletableFuture<Void> lookUp(
      Room room, Collection<UserId> users, List<Connection> concerned) throws InterruptedException {
    RoomFeed own = feeds.hold(List.of(room.roomId())).getFirst();
    try {
      own.subscribed().get();
      Set<UserId> members = new HashSet<>(rooms.membersAmong(room.roomId(), users));
      RoomHead newest = messages.heads(List.of(room.roomId())).get(room.roomId());
      if (newest == null) {
        return CompletableFuture.completedFuture(null); // the room has been deleted
      }
      feeds.settle(Map.of(own, newest));
      byte[] frame = ServerFrames.roomAdded(room);
      concerned.forEach(connection -> feeds.hold(List.of(room.roomId())));
      return each(
          concerned,
          connection -> {
            if (!connection.change(() -> arrive(connection, own, newest, members, frame))) {
              feeds.release(List.of(own));
            }
          });
    } catch (ExecutionException e) {
      throw new IllegalStateException("a subscription never fails", e);
    } finally {
      feeds.release(List.of(own));
    }
  }

  /** Runs on the connection's loop once the connection is open. */
  private void arrive(
      Connection connection, RoomFeed feed, RoomHead newest, Set<UserId> members, byte[] frame) {
    ConnectionState.Identity identity = connection.identity();
    if (identity != null
        && members.contains(identity.userId())
        && connection.seats().takeExpected(feed, newest)) {
      connection.send(frame);
    } else {
      feeds.release(List.of(feed));
    }
  }

  /** Unsubscribes the connections of users who left a room. */
  CompletionStage<Void> removed(RoomId room, Collection<UserId> users) {
    List<Connection> concerned = here(users);
    if (concerned.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    byte[] frame = ServerFrames.roomRemoved(room);
    CompletableFuture<Void> applied = leave(concerned, room, frame);
    applied.thenRun(() -> virtualThreads.execute(() -> comeBack(room, users)));
    return applied;
  }

  private void comeBack(RoomId roomId, Collection<UserId> users) {
    try {
      List<UserId> members = patiently(roomId, () -> rooms.membersAmong(roomId, users));
      if (!members.isEmpty()) {
        patiently(roomId, () -> rooms.find(roomId)).ifPresent(room -> added(room, members));
      }
    } catch (Exception e) {
      LOG.atError()
          .addKeyValue("roomId", roomId)
          .setCause(e)
          .log("who was removed could not be looked up again");
    }
  }

  private CompletionStage<Void> deleted(RoomId room) {
    byte[] frame = ServerFrames.roomDeleted(room);
    CompletableFuture<?>[] applied =
        connections.shards().stream()
            .map(
                shard ->
                    on(shard, () -> shard.forEach(connection -> leave(connection, room, frame))))
            .toArray(CompletableFuture<?>[]::new);
    return CompletableFuture.allOf(applied);
  }

  private CompletableFuture<Void> leave(List<Connection> concerned, RoomId room, byte[] frame) {
    return each(concerned, connection -> leave(connection, room, frame));
  }

  /** Runs on the connection's loop. */
  private static void leave(Connection connection, RoomId room, byte[] frame) {
    connection.change(
        () -> {
          if (connection.leave(room)) {
            connection.send(frame);
          }
        });
  }

  private List<Connection> here(Collection<UserId> users) {
    return users.stream().flatMap(user -> connections.of(user).stream()).toList();
  }

  /** Runs an action for each connection on its event loop, with one task per loop. */
  private static CompletableFuture<Void> each(
      List<Connection> concerned, Consumer<Connection> action) {
    Map<LoopShard, List<Connection>> byShard =
        concerned.stream().collect(Collectors.groupingBy(Connection::shard));
    CompletableFuture<?>[] done =
        byShard.entrySet().stream()
            .map(entry -> on(entry.getKey(), () -> entry.getValue().forEach(action)))
            .toArray(CompletableFuture<?>[]::new);
    return CompletableFuture.allOf(done);
  }

  private static CompletableFuture<Void> on(LoopShard shard, Runnable action) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    shard.execute(
        () -> {
          try {
            action.run();
            done.complete(null);
          } catch (RuntimeException e) {
            done.completeExceptionally(e);
          }
        });
    return done;
  }
}
