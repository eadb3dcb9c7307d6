package io.kodama.core.gateway;

import io.kodama.core.delivery.StateChange;
import io.kodama.core.protocol.ProtocolFeature;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.RoomPosition;
import io.kodama.core.store.changes.ChangedRooms;
import io.kodama.core.store.changes.RoomChangeFeed;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the gateway's state with the store. Every few seconds it compares the newest message
 * and change of each room that the change feed reports, which detects silently lost hints. When the
 * delivery bus reports a possible loss, it also compares every user's room memberships.
 */
public final class GatewayReconciler {

  private static final Logger LOG = LoggerFactory.getLogger(GatewayReconciler.class);
  private static final Duration LOOP_TIMEOUT = Duration.ofSeconds(5);

  static final Job JOB =
      Job.delayed("delivery-reconciliation", Duration.ofSeconds(3)).formerly("reconciler");

  private final ConnectionRegistry connections;
  private final RoomFeeds feeds;
  private final MessageChangeDispatcher revisions;
  private final RoomChangeApplier changes;
  private final RoomStore rooms;
  private final RoomChangeFeed roomChanges;
  private final AtomicInteger losses = new AtomicInteger();
  private volatile Runnable wake = () -> {};
  private long cursor = RoomChangeFeed.START;

  /** The stored heads that this gateway has not delivered yet. */
  private final Map<RoomId, RoomHead> undelivered = new HashMap<>();

  GatewayReconciler(
      ConnectionRegistry connections,
      RoomFeeds feeds,
      MessageChangeDispatcher revisions,
      RoomChangeApplier changes,
      RoomStore rooms,
      RoomChangeFeed roomChanges) {
    this.connections = connections;
    this.feeds = feeds;
    this.revisions = revisions;
    this.changes = changes;
    this.rooms = rooms;
    this.roomChanges = roomChanges;
  }

  void start(JobRunner jobs, Duration interval) {
    wake =
        jobs.poll(JOB.withInterval(interval), roomChanges.changes(RoomChangeFeed.ROOMS), this::run)
            ::wake;
  }

  /** Signals that hints may have been lost up to now. Callable from any thread. */
  void onPossibleLoss() {
    losses.incrementAndGet();
    wake.run();
  }

  /** Returns whether another run is needed. */
  private boolean run() throws InterruptedException {
    int pending = losses.get();
    ChangedRooms changed = roomChanges.read(RoomChangeFeed.ROOMS, cursor, feeds::rooms);
    compareRooms(changed, pending > 0);
    if (pending > 0) {
      LOG.info(
          "Delivery hints may have been lost; reconciling the rooms of all users with the database");
      compareMembers();
      losses.addAndGet(-pending);
    }
    return !undelivered.isEmpty();
  }

  private void compareRooms(ChangedRooms changed, boolean certain) {
    changed.deleted(undelivered::keySet).forEach(undelivered::remove);
    changed.rooms().forEach((room, state) -> undelivered.put(room, state.head()));
    cursor = changed.cursor();
    undelivered.entrySet().removeIf(room -> isDelivered(room.getKey(), room.getValue()));
    feeds.compare(undelivered, certain);
    revisions.compare(undelivered);
  }

  /** A room without a feed needs nothing, because a new feed starts at the stored head. */
  private boolean isDelivered(RoomId room, RoomHead head) {
    RoomFeed feed = feeds.find(room);
    return feed == null || (feed.position() >= head.seq() && feed.revs().delivered() >= head.rev());
  }

  private void compareMembers() throws InterruptedException {
    for (UserId user : connections.users()) {
      for (GatewayConnection connection : connections.ofUser(user)) {
        compareMember(user, connection);
        connection.sendIfRequested(
            ProtocolFeature.STATE,
            () -> ServerFrames.state(StateChange.Topic.ALL.wireName(), null));
      }
    }
  }

  private void compareMember(UserId user, GatewayConnection connection)
      throws InterruptedException {
    CompletableFuture<Set<RoomId>> subscribedRooms = new CompletableFuture<>();
    connection.shard().execute(() -> subscribedRooms.complete(connection.subscriptions().rooms()));
    Set<RoomId> subscribed;
    try {
      subscribed = subscribedRooms.get(LOOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IllegalStateException("an event loop is not responding", e);
    }
    Set<RoomId> stored =
        rooms.listPositions(user).stream().map(RoomPosition::roomId).collect(Collectors.toSet());
    Set<RoomId> left = new HashSet<>(subscribed);
    left.removeAll(stored);
    left.forEach(room -> changes.removed(room, List.of(user)));
    Set<RoomId> joined = new HashSet<>(stored);
    joined.removeAll(subscribed);
    for (RoomId id : joined) {
      Room room = rooms.find(id).orElse(null);
      if (room != null) {
        changes.added(room, List.of(user));
      }
    }
  }
}
