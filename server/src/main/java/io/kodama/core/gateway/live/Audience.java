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
public final class Audience {

  /** Bytes delivered per round. Before the next round, it is known which sockets accepted them. */
  private static final int ROUND_BYTES = 32 * 1024;

  /** Maximum bytes queued unconflated for the next round. */
  private static final int MAX_HEARD_BYTES = 1 << 20;

  private final LiveRoom room;
  private final int maxCopies;
  private final TokenBucket copies;
  private final Untold held;
  private final List<Place> places = new ArrayList<>(2);
  private final Deque<LiveEvent> heard = new ArrayDeque<>();
  private int heardBytes;

  /**
   * @param maxCopies the copies per second, also used as the burst size
   * @param maxPassingBytes the maximum bytes of transient events that wait for budget
   */
  Audience(LiveRoom room, int maxCopies, int maxPassingBytes) {
    this.room = room;
    this.maxCopies = maxCopies;
    this.copies = new TokenBucket(maxCopies, Duration.ofSeconds(1), maxCopies, System.nanoTime());
    this.held = new Untold(maxPassingBytes);
  }

  void take(Place place) {
    place.moveTo(places.size());
    places.add(place);
  }

  void leave(Place place) {
    if (place.isTaken()) {
      Place last = places.removeLast();
      if (last != place) {
        places.set(place.index(), last);
        last.moveTo(place.index());
      }
    }
    place.leave();
    if (places.isEmpty()) {
      heard.clear();
      heardBytes = 0;
      held.clear();
    }
  }

  boolean hasNews() {
    return !heard.isEmpty() || !held.isEmpty();
  }

  /**
   * Queues an event. It is dropped if there are no subscribers, because a later subscriber receives
   * only the room's current state.
   */
  void hear(LiveEvent event) {
    if (places.isEmpty()) {
      return;
    }
    heard.add(event);
    heardBytes += event.frame().length;
    if (heardBytes > MAX_HEARD_BYTES) {
      hold();
    }
  }

  private void hold() {
    heard.forEach(held::add);
    heard.clear();
    heardBytes = 0;
  }

  /** Removes and returns the next event. There must be one. */
  private LiveEvent next() {
    if (!held.isEmpty()) {
      return held.next(); // the backlog holds the older events
    }
    LiveEvent next = heard.remove();
    heardBytes -= next.frame().length;
    return held.withMissed(next);
  }

  /**
   * Delivers queued events within the budget.
   *
   * @return the number of copies written
   */
  long tell(long now) {
    List<LiveEvent> events = affordable(now);
    if (events.isEmpty() || places.isEmpty()) {
      return 0;
    }
    ByteBuf frames = encode(places.getFirst().viewer().allocator(), events);
    try {
      for (int i = places.size() - 1; i >= 0; i--) {
        places.get(i).viewer().tell(frames, events);
      }
    } finally {
      frames.release();
    }
    return (long) events.size() * places.size();
  }

  private List<LiveEvent> affordable(long now) {
    int cost = Math.clamp(room.watchersHere(), 1, maxCopies);
    List<LiveEvent> told = new ArrayList<>();
    int bytes = 0;
    while (hasNews() && bytes < ROUND_BYTES) {
      if (!copies.tryAcquire(cost, now)) {
        hold();
        break;
      }
      LiveEvent next = next();
      bytes += next.frame().length;
      told.add(next);
    }
    return told;
  }

  private static ByteBuf encode(ByteBufAllocator allocator, List<LiveEvent> events) {
    int bytes = 0;
    for (LiveEvent event : events) {
      bytes += WebSocketFrames.MAX_HEADER_BYTES + event.frame().length;
    }
    ByteBuf frames = allocator.ioBuffer(bytes);
    for (LiveEvent event : events) {
      WebSocketFrames.writeTextHeader(frames, event.frame().length);
      frames.writeBytes(event.frame());
    }
    return frames;
  }
}
