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
final class MembershipTimeline {

  /**
   * An interval of non-membership.
   *
   * @param from when the removal was confirmed, or {@link Long#MIN_VALUE} if the user was never a
   *     member
   * @param to when the addition was requested, or {@link Long#MAX_VALUE} if it has not been
   * @param line the log line of the removal's response, or 0 if the user was never a member
   */
  record Absence(long from, long to, long line) {

    boolean contains(long time) {
      return from < time && time < to;
    }
  }

  private final Map<Integer, Set<Integer>> initialMembers = new HashMap<>();
  private final Map<Long, List<Absence>> absencesByKey = new HashMap<>();
  private final Map<Long, Boolean> uncertain = new HashMap<>();
  private final Map<Long, Long> removalEnds = new HashMap<>();
  private final Map<Long, Long> lastChange = new HashMap<>();
  private final Map<Integer, Event.MembershipRequest> pending = new HashMap<>();

  void accept(Event event, long line) {
    switch (event) {
      case Event.Room room -> initialMembers.put(room.room(), new HashSet<>(room.members()));
      case Event.MembershipRequest change -> onRequest(change);
      case Event.MembershipResult changed -> onResponse(changed, line);
      default -> {}
    }
  }

  private void onRequest(Event.MembershipRequest change) {
    long key = key(change.room(), change.user());
    pending.put(change.number(), change);
    uncertain.put(key, true);
    lastChange.put(key, change.at());
    List<Absence> intervals = absences(change.room(), change.user());
    if (change.add() && !intervals.isEmpty() && intervals.getLast().to() == Long.MAX_VALUE) {
      Absence open = intervals.removeLast();
      intervals.add(new Absence(open.from(), change.at(), open.line()));
    } else if (!change.add()) {
      removalEnds.put(key, Long.MAX_VALUE);
    }
  }

  private void onResponse(Event.MembershipResult changed, long line) {
    Event.MembershipRequest change = pending.remove(changed.number());
    if (change == null || !changed.done()) {
      return;
    }
    uncertain.put(key(change.room(), change.user()), false);
    if (!change.add()) {
      removalEnds.put(key(change.room(), change.user()), changed.at());
    }
    List<Absence> intervals = absences(change.room(), change.user());
    boolean open = !intervals.isEmpty() && intervals.getLast().to() == Long.MAX_VALUE;
    if (!change.add() && !open) {
      intervals.add(new Absence(changed.at(), Long.MAX_VALUE, line));
    }
  }

  private List<Absence> absences(int room, int user) {
    return absencesByKey.computeIfAbsent(
        key(room, user),
        any -> {
          List<Absence> intervals = new ArrayList<>();
          if (!initialMembers.getOrDefault(room, Set.of()).contains(user)) {
            intervals.add(new Absence(Long.MIN_VALUE, Long.MAX_VALUE, 0));
          }
          return intervals;
        });
  }

  /** Returns the interval of non-membership that contains the time, or null. */
  @Nullable Absence absenceAt(int room, int user, long time) {
    for (Absence one : absences(room, user)) {
      if (one.contains(time)) {
        return one;
      }
    }
    return null;
  }

  /** Returns whether the user is certainly a member now. */
  boolean isCertainlyMember(int room, int user) {
    List<Absence> intervals = absences(room, user);
    return !uncertain.getOrDefault(key(room, user), false)
        && (intervals.isEmpty() || intervals.getLast().to() != Long.MAX_VALUE);
  }

  /** Returns whether a removal may have taken effect after the given time. */
  boolean mayBeRemovedSince(int room, int user, long time) {
    return removalEnds.getOrDefault(key(room, user), Long.MIN_VALUE) >= time;
  }

  /** Returns when a change was last requested, or {@link Long#MIN_VALUE} if never. */
  long lastChange(int room, int user) {
    return lastChange.getOrDefault(key(room, user), Long.MIN_VALUE);
  }

  Set<Integer> rooms() {
    return initialMembers.keySet();
  }

  private static long key(int room, int user) {
    return ((long) room << 32) | user;
  }
}
