package io.kodama.core.gateway.live;

import io.kodama.core.gateway.socket.WebSocketFrames;
import io.kodama.core.live.LiveEvent;
import io.kodama.platform.runtime.TokenBucket;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The subscribers of one room's live events on one event loop, and the events not yet delivered to
 * them. Confined to that loop.
 *
 * <p>Each room has a budget of copies per second, which includes copies on other loops. Beyond it,
 * events are buffered as for a slow consumer: retained values are conflated to the newest, and
 * transient events may be dropped.
 */
public final class LiveFanout {

  /** Bytes delivered per round. Before the next round, it is known which sockets accepted them. */
  private static final int ROUND_BYTES = 32 * 1024;

  /** Maximum bytes queued unconflated for the next round. */
  private static final int MAX_QUEUED_BYTES = 1 << 20;

  private final LiveRoom room;
  private final int maxCopies;
  private final TokenBucket copies;
  private final LiveEventBacklog backlog;
  private final List<LiveSubscription> subscriptions = new ArrayList<>(2);
  private final Deque<LiveEvent> queue = new ArrayDeque<>();
  private int queuedBytes;
  private boolean scheduled;

  /**
   * @param maxCopies the copies per second, also used as the burst size
   * @param maxTransientBytes the maximum bytes of transient events that wait for budget
   */
  LiveFanout(LiveRoom room, int maxCopies, int maxTransientBytes) {
    this.room = room;
    this.maxCopies = maxCopies;
    this.copies = new TokenBucket(maxCopies, Duration.ofSeconds(1), maxCopies, System.nanoTime());
    this.backlog = new LiveEventBacklog(maxTransientBytes);
  }

  void add(LiveSubscription subscription) {
    subscription.setIndex(subscriptions.size());
    subscriptions.add(subscription);
  }

  void remove(LiveSubscription subscription) {
    if (subscription.isActive()) {
      LiveSubscription last = subscriptions.removeLast();
      if (last != subscription) {
        subscriptions.set(subscription.index(), last);
        last.setIndex(subscription.index());
      }
    }
    subscription.cancel();
    if (subscriptions.isEmpty()) {
      queue.clear();
      queuedBytes = 0;
      backlog.clear();
    }
  }

  /** Records whether the next round includes this fanout. Returns true if that is a change. */
  boolean setScheduled(boolean isScheduled) {
    boolean isChange = scheduled != isScheduled;
    scheduled = isScheduled;
    return isChange;
  }

  boolean hasPending() {
    return !queue.isEmpty() || !backlog.isEmpty();
  }

  /**
   * Queues an event. It is dropped if there are no subscribers, because a later subscriber receives
   * only the room's current state.
   */
  void enqueue(LiveEvent event) {
    if (subscriptions.isEmpty()) {
      return;
    }
    queue.add(event);
    queuedBytes += event.frame().length;
    if (queuedBytes > MAX_QUEUED_BYTES) {
      moveToBacklog();
    }
  }

  private void moveToBacklog() {
    queue.forEach(backlog::add);
    queue.clear();
    queuedBytes = 0;
  }

  /** Removes and returns the next event. There must be one. */
  private LiveEvent next() {
    if (!backlog.isEmpty()) {
      return backlog.next(); // the backlog holds the older events
    }
    LiveEvent next = queue.remove();
    queuedBytes -= next.frame().length;
    return backlog.withMissed(next);
  }

  /**
   * Delivers queued events within the budget.
   *
   * @return the number of copies written
   */
  long deliver(long now) {
    List<LiveEvent> events = pollWithinBudget(now);
    if (events.isEmpty() || subscriptions.isEmpty()) {
      return 0;
    }
    List<LiveEvent> publicEvents = withoutMemberEvents(events);
    boolean allPublic = publicEvents.size() == events.size();
    ByteBuf frames = encode(subscriptions.getFirst().writer().allocator(), events);
    try {
      for (int i = subscriptions.size() - 1; i >= 0; i--) {
        LiveEventWriter writer = subscriptions.get(i).writer();
        if (allPublic || writer.isMember(events.getFirst().roomId())) {
          writer.send(frames, events);
        } else {
          writer.send(publicEvents);
        }
      }
    } finally {
      frames.release();
    }
    return (long) events.size() * subscriptions.size();
  }

  private static List<LiveEvent> withoutMemberEvents(List<LiveEvent> events) {
    for (int i = 0; i < events.size(); i++) {
      if (events.get(i).isForMembers()) {
        return events.stream().filter(event -> !event.isForMembers()).toList();
      }
    }
    return events;
  }

  private List<LiveEvent> pollWithinBudget(long now) {
    int cost = Math.clamp(room.localSubscribers(), 1, maxCopies);
    List<LiveEvent> batch = new ArrayList<>(Math.min(queue.size(), 16));
    int bytes = 0;
    while (hasPending() && bytes < ROUND_BYTES) {
      if (!copies.tryAcquire(cost, now)) {
        moveToBacklog();
        break;
      }
      LiveEvent next = next();
      bytes += next.frame().length;
      batch.add(next);
    }
    return batch;
  }

  private static ByteBuf encode(ByteBufAllocator allocator, List<LiveEvent> events) {
    int bytes = 0;
    for (int i = 0; i < events.size(); i++) {
      bytes += WebSocketFrames.MAX_HEADER_BYTES + events.get(i).frame().length;
    }
    ByteBuf frames = allocator.ioBuffer(bytes);
    for (int i = 0; i < events.size(); i++) {
      byte[] frame = events.get(i).frame();
      WebSocketFrames.writeTextHeader(frames, frame.length);
      frames.writeBytes(frame);
    }
    return frames;
  }
}
