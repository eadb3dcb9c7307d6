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
 * A room that this server hears. How it stands is asked on one connection to Redis and heard of on
 * another: a mark in what is heard says which events the answer has already. Under its own lock the
 * receiver is told, so that calls about a room come one after the other.
 */
final class HeardRoom {

  private final RoomId roomId;
  private final String server;
  private final Receiver receiver;
  private int watchers;

  /** The mark of the newest question; what came of it. */
  private long mark;

  private long askedNanos = System.nanoTime();
  private boolean marked;
  private @Nullable List<LiveEvent> answer;

  /** Heard after the mark, while the answer is not there. */
  private final List<LiveEvent> held = new ArrayList<>();

  /** The same of how many watch at other servers. */
  private final Map<String, Integer> counted = new HashMap<>(2);

  /** Whether the receiver was told how the room stands. */
  private boolean stands;

  /** Whether a question is open. */
  private boolean asking;

  private final Map<String, Integer> elsewhere = new HashMap<>(2);

  /** Other servers of whose connections the room keeps something. */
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
   * Something may have been said that was not heard. What is heard before the next answer is not
   * told: the answer may have what is older.
   */
  synchronized void missSome() {
    stands = false;
  }

  /** Begins a question; the answer and a word with this mark belong to it. */
  synchronized void ask(long newMark) {
    if (stands && !held.isEmpty()) {
      receiver.onEvents(List.copyOf(held)); // before all that is heard from now on
    }
    held.clear();
    counted.clear();
    mark = newMark;
    askedNanos = System.nanoTime();
    marked = false;
    answer = null;
    asking = true;
  }

  /** Whether a question has had no answer for so long. */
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

  /** The other servers that the room has something of. */
  synchronized Set<String> others() {
    Set<String> others = new HashSet<>(elsewhere.keySet());
    others.addAll(owners);
    return others;
  }
}
