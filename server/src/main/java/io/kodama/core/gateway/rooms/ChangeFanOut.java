package io.kodama.core.gateway.rooms;

import io.kodama.core.gateway.coalesce.ChangeBacklog;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends {@code changes} frames to the subscribers of a room on one event loop. Confined to that
 * loop.
 *
 * <p>For connections with the {@code head} feature, changes collect in the room's {@link
 * ChangeBacklog}. A change that leaves the text as it is, such as a reaction, visits only the
 * connections that show the room and those of its actor. The others receive one merged frame when
 * they open the room, when a text changes, or when the backlog is old or full.
 */
final class ChangeFanOut {

  /** Minimum number of a room's subscribers on this loop at which changes are written gradually. */
  static final int MIN_SUBSCRIBERS_FOR_PACING = 500;

  /** With more observers on this loop, they receive a room's backlog on ticks. */
  static final int MAX_IMMEDIATE_OBSERVERS = 100;

  /** A larger audience takes turns, so that the frames of a room do not grow with its square. */
  static final int OBSERVERS_PER_TICK = 400;

  static final int MAX_BACKLOG_TICKS = 30;

  /** When a queued frame is written to the socket. */
  private enum Flush {
    SOON,
    PACED,
    /** With the connection's next other frame or heartbeat. */
    LATER
  }

  private final Map<RoomSubscribers, ChangeBacklog> backlogs = new HashMap<>();
  private final LoopShard shard;
  private final PacedFlusher<RoomConnection> paced;
  private int ticks;

  ChangeFanOut(LoopShard shard) {
    this.shard = shard;
    this.paced = new PacedFlusher<>(RoomConnection::flushIfQueued, shard::executeAfter);
  }

  void deliver(RoomSubscribers room, ChangesFrame frame) {
    Flush unfocused = room.all().size() >= MIN_SUBSCRIBERS_FOR_PACING ? Flush.PACED : Flush.SOON;
    for (int i = room.all().size() - 1; i >= room.deferring(); i--) {
      RoomSubscription subscription = room.all().get(i);
      RoomConnection connection = subscription.connection();
      if (connection.wantsChanges()) {
        send(
            connection,
            frame.bytesFor(connection),
            subscription.isObserving() ? Flush.SOON : unfocused);
      }
    }
    if (room.deferring() == 0) {
      backlogs.remove(room);
      return;
    }
    ChangeBacklog backlog = backlogFor(room, frame);
    boolean isUrgent = frame.messages().stream().anyMatch(backlog::mayChangeText);
    sendToActors(frame, backlog);
    backlog.add(frame.messages(), frame.rev());
    if (isUrgent || room.observers().size() <= MAX_IMMEDIATE_OBSERVERS) {
      catchUp(room.observers(), backlog, Flush.SOON);
    }
    if (isUrgent) {
      catchUp(room.all(), backlog, unfocused);
    }
  }

  /**
   * Returns a backlog that the frame continues and fits into. After a gap in the revisions, the old
   * backlog is dropped, because clients must fetch the missing changes anyway.
   */
  private ChangeBacklog backlogFor(RoomSubscribers room, ChangesFrame frame) {
    ChangeBacklog backlog = backlogs.get(room);
    if (backlog != null && backlog.rev() == frame.afterRev()) {
      if (backlog.hasSpaceFor(frame.messages())) {
        return backlog;
      }
      catchUp(room.observers(), backlog, Flush.PACED);
      catchUp(room.all(), backlog, Flush.LATER);
    }
    backlog = new ChangeBacklog(frame.roomId(), frame.afterRev());
    backlogs.put(room, backlog);
    return backlog;
  }

  /**
   * Sends users their own reactions and votes at once, so that the backlog needs no variants. A
   * connection that may not see its user's vote has no variant, so the timing does not reveal it.
   */
  private void sendToActors(ChangesFrame frame, ChangeBacklog earlier) {
    for (RoomConnection connection : frame.actors()) {
      RoomSubscription subscription =
          connection.shard() == shard ? connection.subscriptions().find(frame.roomId()) : null;
      if (subscription == null || !subscription.defersChanges()) {
        continue;
      }
      byte[] bytes = frame.bytesFor(connection);
      if (!Arrays.equals(bytes, frame.bytes())) {
        catchUp(subscription, earlier, Flush.SOON);
        subscription.advanceRev(frame.rev());
        connection.send(bytes);
      }
    }
  }

  /** Sends the changes that were deferred for a subscription. */
  void sendDeferred(RoomSubscribers room, RoomSubscription subscription) {
    ChangeBacklog backlog = backlogs.get(room);
    if (backlog != null) {
      catchUp(subscription, backlog, Flush.SOON);
    }
  }

  /** Updates the observers of crowded rooms, and releases the backlogs that are due. */
  void tick() {
    ticks++;
    for (var entries = backlogs.entrySet().iterator(); entries.hasNext(); ) {
      Map.Entry<RoomSubscribers, ChangeBacklog> entry = entries.next();
      ChangeBacklog backlog = entry.getValue();
      List<RoomSubscription> observers = entry.getKey().observers();
      int turns = Math.max(1, Math.ceilDiv(observers.size(), OBSERVERS_PER_TICK));
      for (int i = observers.size() - 1 - Math.floorMod(ticks, turns); i >= 0; i -= turns) {
        catchUp(observers.get(i), backlog, Flush.PACED);
      }
      if (backlog.tick() == MAX_BACKLOG_TICKS) {
        catchUp(observers, backlog, Flush.PACED);
        catchUp(entry.getKey().all(), backlog, Flush.LATER);
        entries.remove();
      }
    }
  }

  private void catchUp(List<RoomSubscription> subscriptions, ChangeBacklog backlog, Flush flush) {
    for (int i = subscriptions.size() - 1; i >= 0; i--) {
      catchUp(subscriptions.get(i), backlog, flush);
    }
  }

  private void catchUp(RoomSubscription subscription, ChangeBacklog backlog, Flush flush) {
    byte[] bytes = subscription.defersChanges() ? backlog.frameAfter(subscription.rev()) : null;
    if (bytes != null) {
      subscription.advanceRev(backlog.rev());
      send(subscription.connection(), bytes, flush);
    }
  }

  private void send(RoomConnection connection, byte[] bytes, Flush flush) {
    if (flush == Flush.SOON || !connection.canWaitForFlush()) {
      connection.send(bytes);
    } else if (connection.enqueue(bytes)
        && (flush == Flush.PACED || !connection.canWaitForFlush())) {
      paced.add(connection);
    }
  }
}
