package io.kodama.core.gateway;

import io.kodama.core.delivery.StateChange;
import io.kodama.core.protocol.ProtocolFeature;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.RoomPosition;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import java.time.Duration;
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
 * Reconciles the gateway's state with the store. Every few seconds it compares each room's newest
 * message and change, which detects silently lost hints. When the delivery bus reports a possible
 * loss, it also compares every user's room memberships.
 */
public final class GatewayReconciler {

  private static final Logger LOG = LoggerFactory.getLogger(GatewayReconciler.class);
  private static final Duration LOOP_TIMEOUT = Duration.ofSeconds(5);
  private static final int ROOM_BATCH_SIZE = 1_000;

  static final Job JOB =
      Job.delayed("delivery-reconciliation", Duration.ofSeconds(3)).formerly("reconciler");

  private final ConnectionRegistry connections;
  private final RoomFeeds feeds;
  private final MessageChangeDispatcher revisions;
  private final RoomChangeApplier changes;
  private final RoomStore rooms;
  private final MessageStore messages;
  private final AtomicInteger losses = new AtomicInteger();
  private volatile Runnable wake = () -> {};

  GatewayReconciler(
      ConnectionRegistry connections,
      RoomFeeds feeds,
      MessageChangeDispatcher revisions,
      RoomChangeApplier changes,
      RoomStore rooms,
      MessageStore messages) {
    this.connections = connections;
    this.feeds = feeds;
    this.revisions = revisions;
    this.changes = changes;
    this.rooms = rooms;
    this.messages = messages;
  }

  void start(JobRunner jobs, Duration interval) {
    wake = jobs.schedule(JOB.withInterval(interval), this::run)::wake;
  }

  /** Signals that hints may have been lost up to now. Callable from any thread. */
  void onPossibleLoss() {
    losses.incrementAndGet();
    wake.run();
  }

  private void run() throws InterruptedException {
    int pending = losses.get();
    compareRooms(pending > 0);
    if (pending > 0) {
      LOG.info(
          "Delivery hints may have been lost; reconciling the rooms of all users with the database");
      compareMembers();
      losses.addAndGet(-pending);
    }
  }

  private void compareRooms(boolean certain) {
    List<RoomId> all = feeds.rooms();
    for (int from = 0; from < all.size(); from += ROOM_BATCH_SIZE) {
      List<RoomId> batch = all.subList(from, Math.min(all.size(), from + ROOM_BATCH_SIZE));
      Map<RoomId, RoomHead> heads = messages.findHeads(batch);
      feeds.compare(heads, certain);
      revisions.compare(heads);
    }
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
