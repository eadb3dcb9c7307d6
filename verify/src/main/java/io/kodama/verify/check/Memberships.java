package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks when a user was <em>certainly</em> not a member of a room: from the response to a removal
 * until the request to add the user. Membership is unknown between a request and its response, and
 * after a request without a response.
 */
final class Memberships {

  /**
   * An interval of non-membership.
   *
   * @param from when the removal was confirmed, or {@link Long#MIN_VALUE} if the user was never a
   *     member
   * @param to when the addition was requested, or {@link Long#MAX_VALUE} if it has not been
   * @param line the log line of the removal's response, or 0 if the user was never a member
   */
  record Outside(long from, long to, long line) {

    boolean holds(long time) {
      return from < time && time < to;
    }
  }

  private final Map<Integer, Set<Integer>> first = new HashMap<>();
  private final Map<Long, List<Outside>> outside = new HashMap<>();
  private final Map<Long, Boolean> uncertain = new HashMap<>();
  private final Map<Long, Long> removalEnds = new HashMap<>();
  private final Map<Long, Long> lastChange = new HashMap<>();
  private final Map<Integer, Event.Change> asked = new HashMap<>();

  void see(Event event, long line) {
    switch (event) {
      case Event.Room room -> first.put(room.room(), new HashSet<>(room.members()));
      case Event.Change change -> ask(change);
      case Event.Changed changed -> answer(changed, line);
      default -> {}
    }
  }

  private void ask(Event.Change change) {
    long key = key(change.room(), change.user());
    asked.put(change.number(), change);
    uncertain.put(key, true);
    lastChange.put(key, change.at());
    List<Outside> times = times(change.room(), change.user());
    if (change.add() && !times.isEmpty() && times.getLast().to() == Long.MAX_VALUE) {
      Outside open = times.removeLast();
      times.add(new Outside(open.from(), change.at(), open.line()));
    } else if (!change.add()) {
      removalEnds.put(key, Long.MAX_VALUE);
    }
  }

  private void answer(Event.Changed changed, long line) {
    Event.Change change = asked.remove(changed.number());
    if (change == null || !changed.done()) {
      return;
    }
    uncertain.put(key(change.room(), change.user()), false);
    if (!change.add()) {
      removalEnds.put(key(change.room(), change.user()), changed.at());
    }
    List<Outside> times = times(change.room(), change.user());
    boolean open = !times.isEmpty() && times.getLast().to() == Long.MAX_VALUE;
    if (!change.add() && !open) {
      times.add(new Outside(changed.at(), Long.MAX_VALUE, line));
    }
  }

  private List<Outside> times(int room, int user) {
    return outside.computeIfAbsent(
        key(room, user),
        any -> {
          List<Outside> times = new ArrayList<>();
          if (!first.getOrDefault(room, Set.of()).contains(user)) {
            times.add(new Outside(Long.MIN_VALUE, Long.MAX_VALUE, 0));
          }
          return times;
        });
  }

  /** Returns the interval of non-membership that contains the time, or null. */
  @Nullable Outside outside(int room, int user, long time) {
    for (Outside one : times(room, user)) {
      if (one.holds(time)) {
        return one;
      }
    }
    return null;
  }

  /** Returns whether the user is certainly a member now. */
  boolean certainlyIn(int room, int user) {
    List<Outside> times = times(room, user);
    return !uncertain.getOrDefault(key(room, user), false)
        && (times.isEmpty() || times.getLast().to() != Long.MAX_VALUE);
  }

  /** Returns whether a removal may have taken effect after the given time. */
  boolean maybeRemovedSince(int room, int user, long time) {
    return removalEnds.getOrDefault(key(room, user), Long.MIN_VALUE) >= time;
  }

  /** Returns when a change was last requested, or {@link Long#MIN_VALUE} if never. */
  long lastChange(int room, int user) {
    return lastChange.getOrDefault(key(room, user), Long.MIN_VALUE);
  }

  Set<Integer> rooms() {
    return first.keySet();
  }

  private static long key(int room, int user) {
    return ((long) room << 32) | user;
  }
}
