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
 * The users whose presence connections of this process watch: which states their watchers have been
 * told, and whose state is to be read again when. Thread-safe; map operations under one lock.
 */
final class Watchlist {

  /**
   * The states that any watcher of a user was told since all of them were last told the same one.
   * If the present state is the only one among them, no watcher needs to hear it again.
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

  /** Whose state is to be read again, and the earliest time for it; roughly in that order. */
  private final Map<UserId, Long> due = new LinkedHashMap<>();

  /** Those of them who were not watched before. */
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

  /** Someone may have changed; looked at once, however often that is said until then. */
  synchronized void lookAt(UserId user, long nowNanos, Duration delay) {
    if (watched.containsKey(user)) {
      due.putIfAbsent(user, nowNanos + delay.toNanos());
    }
  }

  synchronized void lookAtAll(long nowNanos) {
    watched.keySet().forEach(user -> due.putIfAbsent(user, nowNanos));
  }

  /** Takes those who are due; at most so many. */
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
   * The state a watch begins with, which nobody is told. Whether it is news all the same: another
   * state was answered to somebody before the watch could see changes.
   */
  synchronized boolean isNewsAtBeginning(Status status) {
    Given only = Given.only(status.online());
    Given before = watched.replace(status.userId(), only);
    return before != null && before != Given.NOTHING && before != only;
  }

  /** States were answered to somebody. */
  synchronized void answered(List<Status> statuses) {
    for (Status status : statuses) {
      watched.computeIfPresent(status.userId(), (user, given) -> given.and(status.online()));
    }
  }

  /** Whether a state is news to anybody; if so it counts as told to all. */
  synchronized boolean isNews(Status status) {
    Given only = Given.only(status.online());
    Given before = watched.replace(status.userId(), only);
    return before != null && before != only;
  }
}
