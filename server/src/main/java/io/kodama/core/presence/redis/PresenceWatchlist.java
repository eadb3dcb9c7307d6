package io.kodama.core.presence.redis;

import io.kodama.core.presence.Presence.Status;
import io.kodama.model.UserId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * The users whose presence this process watches, the statuses that their watchers have received,
 * and when each status is next read. Thread-safe: one lock, held for map operations.
 */
final class PresenceWatchlist {

  /**
   * The statuses that any watcher of a user has received since all were last sent the same one. If
   * the current status is the only one, it need not be sent again.
   */
  private enum Reported {
    NOTHING,
    OFFLINE,
    ONLINE,
    BOTH;

    static Reported only(boolean online) {
      return online ? ONLINE : OFFLINE;
    }

    Reported and(boolean online) {
      return this == NOTHING || this == only(online) ? only(online) : BOTH;
    }
  }

  /** In the order of their next audit. */
  private final SequencedMap<UserId, Reported> watched = new LinkedHashMap<>();

  /** The users to refresh, with the earliest time for each, roughly in that order. */
  private final Map<UserId, Long> due = new LinkedHashMap<>();

  /** Adds users and returns those who were not already watched. */
  synchronized List<UserId> add(Collection<UserId> users) {
    List<UserId> added = new ArrayList<>();
    for (UserId user : users) {
      if (watched.putIfAbsent(user, Reported.NOTHING) == null) {
        added.add(user);
      }
    }
    return added;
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
  synchronized void scheduleRefresh(UserId user, long nowNanos, Duration delay) {
    if (watched.containsKey(user)) {
      due.putIfAbsent(user, nowNanos + delay.toNanos());
    }
  }

  synchronized void scheduleRefreshAll(long nowNanos) {
    watched.keySet().forEach(user -> due.putIfAbsent(user, nowNanos));
  }

  /** Schedules a refresh of the users whose last audit was longest ago. */
  synchronized void scheduleAudit(int limit, long nowNanos) {
    for (int i = Math.min(limit, watched.size()); i > 0; i--) {
      Map.Entry<UserId, Reported> oldest = watched.pollFirstEntry();
      watched.putLast(oldest.getKey(), oldest.getValue());
      due.putIfAbsent(oldest.getKey(), nowNanos);
    }
  }

  /** Removes and returns the users who are due, up to the given number. */
  synchronized List<UserId> pollDue(int limit, long nowNanos) {
    List<UserId> batch = new ArrayList<>();
    Iterator<Map.Entry<UserId, Long>> entries = due.entrySet().iterator();
    while (batch.size() < limit && entries.hasNext()) {
      Map.Entry<UserId, Long> next = entries.next();
      if (next.getValue() - nowNanos > 0) {
        break;
      }
      batch.add(next.getKey());
      entries.remove();
    }
    return batch;
  }

  /**
   * Records the initial status, which is normally not reported. Returns true if it must be reported
   * because a different status was returned to a caller before the subscription took effect.
   */
  synchronized boolean updateBaseline(Status status) {
    Reported only = Reported.only(status.online());
    Reported before = watched.replace(status.userId(), only);
    return before != null && before != Reported.NOTHING && before != only;
  }

  /** Records statuses that were returned to a caller. */
  synchronized void recordReturned(List<Status> statuses) {
    for (Status status : statuses) {
      watched.computeIfPresent(status.userId(), (user, reported) -> reported.and(status.online()));
    }
  }

  /** Returns true if any watcher lacks this status, and records it as sent to all. */
  synchronized boolean update(Status status) {
    Reported only = Reported.only(status.online());
    Reported before = watched.replace(status.userId(), only);
    return before != null && before != only;
  }
}
