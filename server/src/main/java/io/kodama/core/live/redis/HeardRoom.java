package io.kodama.core.live.redis;

import io.kodama.core.live.Keep;
import io.kodama.core.live.LiveBus.Receiver;
import io.kodama.core.live.LiveEvent;
import io.kodama.model.RoomId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * This server's Redis subscription to one room. The snapshot is queried on one Redis connection
 * while events arrive on another, so a marker in the event stream shows which events the snapshot
 * already includes. The receiver is called under this object's lock, which serializes the calls for
 * a room.
 */
final class HeardRoom {

  private final RoomId roomId;
  private final String server;
  private final Receiver receiver;
  private int watchers;

  /** The marker of the latest snapshot request, and the state of that request. */
  private long mark;

  private long askedNanos = System.nanoTime();
  private boolean marked;
  private @Nullable List<LiveEvent> answer;

  /** Events received after the marker but before the snapshot. */
  private final List<LiveEvent> held = new ArrayList<>();

  /** Subscriber counts of other servers received after the marker but before the snapshot. */
  private final Map<String, Integer> counted = new HashMap<>(2);

  /** Whether the receiver has been given the room's state. */
  private boolean stands;

  /** Whether a snapshot request is outstanding. */
  private boolean asking;

  private final Map<String, Integer> elsewhere = new HashMap<>(2);

  /** Other servers whose connections have retained values in this room. */
  private final Set<String> owners = new HashSet<>(2);

  HeardRoom(RoomId roomId, String server, Receiver receiver, int watchers) {
    this.roomId = roomId;
    this.server = server;
    this.receiver = receiver;
    this.watchers = watchers;
  }

  RoomId roomId() {
    return roomId;
  }

  synchronized int watchers() {
    return watchers;
  }

  synchronized void count(int now) {
    watchers = now;
  }

  /**
   * Records that events may have been missed. Events are not delivered until the next snapshot,
   * which may include older ones.
   */
  synchronized void missSome() {
    stands = false;
  }

  /** Starts a snapshot request. The response and a channel message both carry this marker. */
  synchronized void ask(long newMark) {
    if (stands && !held.isEmpty()) {
      receiver.onEvents(List.copyOf(held)); // deliver them before any later event
    }
    held.clear();
    counted.clear();
    mark = newMark;
    askedNanos = System.nanoTime();
    marked = false;
    answer = null;
    asking = true;
  }

  /** Returns true if a snapshot request has been outstanding for longer than this. */
  synchronized boolean waitsFor(long nanos) {
    return asking && System.nanoTime() - askedNanos > nanos;
  }

  synchronized void answered(long toMark, List<LiveEvent> kept, Map<String, Integer> counts) {
    if (toMark == mark) {
      answer = kept;
      elsewhere.clear();
      counts.forEach(this::countElsewhere);
      counted.forEach(this::countElsewhere);
      owners.clear();
      kept.forEach(this::noteOwner);
      held.forEach(this::noteOwner);
      standIfKnown();
    }
  }

  synchronized void hear(Word word) {
    switch (word) {
      case Word.Mark(long number) -> {
        if (number == mark && asking) {
          marked = true;
          standIfKnown();
        }
      }
      case Word.Count(String other, int there) -> {
        countElsewhere(other, there);
        if (marked) {
          counted.put(other, there);
        }
        if (stands) {
          receiver.onWatchers(roomId, sum());
        }
      }
      case Word.Events(List<LiveEvent> events) -> {
        events.forEach(this::noteOwner);
        if (marked) {
          held.addAll(events);
        } else if (stands) {
          receiver.onEvents(events);
        }
      }
    }
  }

  private void standIfKnown() {
    List<LiveEvent> kept = answer;
    if (marked && kept != null) {
      asking = false;
      marked = false;
      answer = null;
      stands = true;
      receiver.onState(roomId, kept, sum());
      if (!held.isEmpty()) {
        receiver.onEvents(List.copyOf(held));
        held.clear();
      }
    }
  }

  private void countElsewhere(String other, int there) {
    if (!other.equals(server)) {
      if (there == 0) {
        elsewhere.remove(other);
      } else {
        elsewhere.put(other, there);
      }
    }
  }

  private int sum() {
    return elsewhere.values().stream().mapToInt(Integer::intValue).sum();
  }

  private void noteOwner(LiveEvent event) {
    String from = event.from();
    if (event.keep() == Keep.HERE && from != null) {
      String owner = from.substring(0, Math.max(0, from.lastIndexOf(':')));
      if (!owner.equals(server)) {
        owners.add(owner);
      }
    }
  }

  /** Returns the other servers that have subscribers or retained values in this room. */
  synchronized Set<String> others() {
    Set<String> others = new HashSet<>(elsewhere.keySet());
    others.addAll(owners);
    return others;
  }
}
