package io.kodama.core.presence.redis;

import io.kodama.core.presence.Presence.Status;
import io.kodama.model.UserId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The users whose presence this process watches, the statuses that their watchers have received,
 * and when each status is next read. Thread-safe: one lock, held for map operations.
 */
final class Watchlist {

  /**
   * The statuses that any watcher of a user has received since all were last sent the same one. If
   * the current status is the only one, it need not be sent again.
   */
  private enum Given {
    NOTHING,
    OFFLINE,
    ONLINE,
    BOTH;

    static Given only(boolean online) {
      return online ? ONLINE : OFFLINE;
    }

    Given and(boolean online) {
      return this == NOTHING || this == only(online) ? only(online) : BOTH;
    }
  }

  private final Map<UserId, Given> watched = new HashMap<>();

  /** The users to refresh, with the earliest time for each, roughly in that order. */
  private final Map<UserId, Long> due = new LinkedHashMap<>();

  /** Adds users and returns those who were not already watched. */
  synchronized List<UserId> add(Collection<UserId> users) {
    List<UserId> fresh = new ArrayList<>();
    for (UserId user : users) {
      if (watched.putIfAbsent(user, Given.NOTHING) == null) {
        fresh.add(user);
      }
    }
    return fresh;
  }

  synchronized void remove(Collection<UserId> users) {
    for (UserId user : users) {
      watched.remove(user);
      due.remove(user);
    }
  }

  /**
   * Schedules a refresh for a user who may have changed. Repeated calls before it are coalesced.
   */
  synchronized void lookAt(UserId user, long nowNanos, Duration delay) {
    if (watched.containsKey(user)) {
      due.putIfAbsent(user, nowNanos + delay.toNanos());
    }
  }

  synchronized void lookAtAll(long nowNanos) {
    watched.keySet().forEach(user -> due.putIfAbsent(user, nowNanos));
  }

  /** Removes and returns the users who are due, up to the given number. */
  synchronized List<UserId> takeDue(int most, long nowNanos) {
    List<UserId> taken = new ArrayList<>();
    Iterator<Map.Entry<UserId, Long>> entries = due.entrySet().iterator();
    while (taken.size() < most && entries.hasNext()) {
      Map.Entry<UserId, Long> next = entries.next();
      if (next.getValue() - nowNanos > 0) {
        break;
      }
      taken.add(next.getKey());
      entries.remove();
    }
    return taken;
  }

  /**
   * Records the initial status, which is normally not reported. Returns true if it must be reported
   * because a different status was returned to a caller before the subscription took effect.
   */
  synchronized boolean isNewsAtBeginning(Status status) {
    Given only = Given.only(status.online());
    Given before = watched.replace(status.userId(), only);
    return before != null && before != Given.NOTHING && before != only;
  }

  /** Records statuses that were returned to a caller. */
  synchronized void answered(List<Status> statuses) {
    for (Status status : statuses) {
      watched.computeIfPresent(status.userId(), (user, given) -> given.and(status.online()));
    }
  }

  /** Returns true if any watcher lacks this status, and records it as sent to all. */
  synchronized boolean isNews(Status status) {
    Given only = Given.only(status.online());
    Given before = watched.replace(status.userId(), only);
    return before != null && before != only;
  }
}
