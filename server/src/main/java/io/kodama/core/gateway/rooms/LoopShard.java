package io.kodama.core.gateway.rooms;

import io.kodama.core.gateway.call.CallConnection;
import io.kodama.core.gateway.socket.WebSocketFrames;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.Viewer;
import io.kodama.model.RoomId;
import io.kodama.platform.telemetry.Metrics;
import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The room subscriptions on one event loop, and the connections to flush at the end of the current
 * loop iteration. Confined to that loop, except for {@link #execute}, {@link #executeAfter} and
 * {@link #hasObservers}.
 */
public final class LoopShard implements CallConnection.Shard {

  /**
   * Ratio of pause to flush time. Limits writing to an eighth of a busy loop's time, unless frames
   * would wait too long.
   */
  private static final int PAUSE_RATIO = 7;

  private static final long MIN_PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(100);
  private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(40);

  /**
   * Upper bound on the cost of one socket write. Any time beyond it means that the thread was
   * descheduled, which is no reason to delay the next message too.
   */
  private static final long MAX_SOCKET_WRITE_NANOS = TimeUnit.MICROSECONDS.toNanos(50);

  private final EventLoop loop;
  private final InstantSource clock;
  private final Metrics metrics;
  private final Map<RoomId, RoomSubscribers> rooms = new ConcurrentHashMap<>();
  private final ActivityFanOut activity = new ActivityFanOut();
  private final ChangeFanOut changes = new ChangeFanOut(this);
  private final List<RoomConnection> unflushed = new ArrayList<>();
  private boolean flushScheduled;
  private long flushedNanos = System.nanoTime();

  /** The earliest time of the next flush. */
  private long nextFlushNanos = System.nanoTime();

  public LoopShard(EventLoop loop, InstantSource clock, Metrics metrics) {
    this.loop = loop;
    this.clock = clock;
    this.metrics = metrics;
  }

  // Callable from any thread.

  /**
   * Runs a task on the loop, in submission order. The task is dropped if the loop has shut down.
   */
  @Override
  public void execute(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException e) {
      // The loop's connections are closed with it, so the task has no recipients.
    }
  }

  /** Runs a task on the loop after a delay. The task is dropped if the loop has shut down. */
  public void executeAfter(Duration delay, Runnable task) {
    try {
      loop.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      // See execute().
    }
  }

  /** See {@link RoomSubscribers#hasObservers}. */
  boolean hasObservers(RoomId room, boolean essential) {
    RoomSubscribers subscribers = rooms.get(room);
    return subscribers != null && subscribers.hasObservers(essential);
  }

  // Event loop only.

  /**
   * Subscribes a connection to a room whose feed is already retained for it.
   *
   * @param stored the room head, read from the store after the bus subscription was established
   */
  RoomSubscription subscribe(RoomConnection connection, RoomFeed feed, RoomHead stored) {
    RoomSubscribers subscribers = rooms.get(feed.roomId());
    if (subscribers == null) {
      subscribers = new RoomSubscribers();
      rooms.put(feed.roomId(), subscribers);
      feed.addShard(this);
    }
    long rev =
        connection.wantsChanges()
            ? feed.revs().addSubscriber(stored.rev())
            : feed.revs().newest(stored.rev());
    RoomSubscription subscription =
        new RoomSubscription(
            connection, feed, new RoomHead(Math.max(stored.seq(), feed.position()), rev));
    subscribers.add(subscription);
    if (subscription.wantsAuthors()) {
      feed.countProfileSubscribers(1);
    }
    if (subscription.wantsMentions()) {
      feed.countMentionSubscribers(1);
    }
    return subscription;
  }

  /** Sets whether a subscription receives other users' {@code read} and {@code typing} frames. */
  void setObserving(RoomSubscription subscription, boolean observing) {
    RoomSubscribers subscribers = rooms.get(subscription.feed().roomId());
    if (subscribers != null) {
      subscribers.setObserving(subscription, observing);
    }
  }

  void unsubscribe(RoomSubscription subscription) {
    RoomId room = subscription.feed().roomId();
    RoomSubscribers subscribers = rooms.get(room);
    if (subscribers == null) {
      return;
    }
    subscribers.remove(subscription);
    if (subscription.wantsAuthors()) {
      subscription.feed().countProfileSubscribers(-1);
    }
    if (subscription.wantsMentions()) {
      subscription.feed().countMentionSubscribers(-1);
    }
    if (subscription.connection().wantsChanges()) {
      subscription.feed().revs().removeSubscriber();
    }
    if (subscribers.all().isEmpty()) {
      rooms.remove(room);
      subscription.feed().removeShard(this);
    }
  }

  /**
   * Minimum number of subscribers in a room at which a message is encoded once for all idle sockets
   * instead of being copied for each.
   */
  private static final int MIN_SUBSCRIBERS_FOR_SHARED_FRAME = 32;

  /** Queues each frame for the subscribers of its room. */
  void deliver(List<RoomFrame> roomFrames) {
    long copies = 0;
    for (RoomFrame roomFrame : roomFrames) {
      List<RoomSubscription> subscriptions = subscriptionsOf(roomFrame.roomId());
      boolean isShared =
          subscriptions.size() >= MIN_SUBSCRIBERS_FOR_SHARED_FRAME && roomFrame.own().isEmpty();
      ByteBuf shared = isShared ? WebSocketFrames.text(roomFrame.bytes()) : null;
      // Iterate backwards: a slow consumer may be unsubscribed during the loop.
      for (int i = subscriptions.size() - 1; i >= 0; i--) {
        RoomSubscription subscription = subscriptions.get(i);
        RoomConnection connection = subscription.connection();
        if (roomFrame.seq() > subscription.after()) {
          if (shared == null || !connection.writeShared(shared)) {
            connection.send(bytes(roomFrame, connection));
          }
          copies++;
        }
      }
      if (shared != null) {
        shared.release();
      }
    }
    recordMetrics(roomFrames, copies);
  }

  private static byte[] bytes(RoomFrame roomFrame, RoomConnection connection) {
    Viewer viewer = roomFrame.own().isEmpty() ? null : connection.viewer();
    return viewer == null
        ? roomFrame.bytes()
        : roomFrame.own().forViewer(viewer, roomFrame.bytes());
  }

  /** Queues or defers a frame of message changes for the subscribers that requested changes. */
  void deliver(ChangesFrame frame) {
    RoomSubscribers subscribers = rooms.get(frame.roomId());
    if (subscribers != null) {
      changes.deliver(subscribers, frame);
    }
  }

  /** Runs an action for each subscription to a room. The action may close its connection. */
  void forEachSubscription(RoomId room, Consumer<RoomSubscription> action) {
    List<RoomSubscription> subscriptions = subscriptionsOf(room);
    for (int i = subscriptions.size() - 1; i >= 0; i--) {
      action.accept(subscriptions.get(i));
    }
  }

  void sendDeferredChanges(RoomSubscription subscription) {
    RoomSubscribers subscribers = rooms.get(subscription.feed().roomId());
    if (subscribers != null) {
      changes.sendDeferred(subscribers, subscription);
    }
  }

  /** Queues a {@code read} or {@code typing} frame for the observers of its room. */
  void deliver(ActivityFrame frame) {
    RoomSubscribers subscribers = rooms.get(frame.roomId());
    if (subscribers != null) {
      activity.deliver(subscribers, frame);
    }
  }

  @Override
  public void forEachMember(RoomId room, Consumer<CallConnection> action) {
    List<RoomSubscription> subscriptions = subscriptionsOf(room);
    for (int i = subscriptions.size() - 1; i >= 0; i--) {
      action.accept(subscriptions.get(i).connection());
    }
  }

  private List<RoomSubscription> subscriptionsOf(RoomId room) {
    RoomSubscribers subscribers = rooms.get(room);
    return subscribers == null ? List.of() : subscribers.all();
  }

  private void recordMetrics(List<RoomFrame> roomFrames, long copies) {
    if (roomFrames.getFirst().seq() == RoomFrame.NOT_A_MESSAGE) {
      return;
    }
    metrics.recordDelivered(copies);
    Instant now = clock.instant();
    for (RoomFrame roomFrame : roomFrames) {
      if (roomFrame.committedAt() != null) {
        metrics.recordCommitToDelivery(Duration.between(roomFrame.committedAt(), now));
      }
    }
  }

  /**
   * Schedules a flush of the connection's write queue. The flush runs after the loop's current
   * work, and after a pause of {@link #PAUSE_RATIO} times the duration of the previous flush. A
   * socket write costs the same for one frame as for ten, so a busy loop batches more frames per
   * write, while a nearly idle loop adds almost no delay.
   */
  void flushSoon(RoomConnection connection) {
    unflushed.add(connection);
    if (!flushScheduled) {
      flushScheduled = true;
      long wait = nextFlushNanos - System.nanoTime();
      if (wait < MIN_PAUSE_NANOS) {
        execute(this::flush);
      } else {
        executeAfter(Duration.ofNanos(wait), this::flush);
      }
    }
  }

  /** Returns the {@link System#nanoTime} of the last flush. */
  public long flushedNanos() {
    return flushedNanos;
  }

  private void flush() {
    flushScheduled = false;
    long startNanos = System.nanoTime();
    // The list may grow during the loop: a connection whose queue has drained responds to its
    // pending requests.
    for (int i = 0; i < unflushed.size(); i++) {
      unflushed.get(i).flush();
    }
    int sockets = unflushed.size();
    unflushed.clear();
    flushedNanos = System.nanoTime();
    nextFlushNanos = flushedNanos + pauseNanos(flushedNanos - startNanos, sockets);
  }

  /**
   * Returns how long to accumulate writes after a flush of the given duration. Writes also
   * accumulated during that flush.
   */
  static long pauseNanos(long elapsedNanos, int sockets) {
    long writing = Math.min(elapsedNanos, sockets * MAX_SOCKET_WRITE_NANOS);
    return Math.clamp(MAX_PAUSE_NANOS - writing, 0, PAUSE_RATIO * writing);
  }

  /** Sends the deferred frames that are due. */
  public void tick() {
    activity.flush();
    changes.tick();
  }
}
