package io.kodama.client;

import io.kodama.client.frame.Changes;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How far the changes of each room's messages have come. A room stands at one {@code rev}: all that
 * was given out is at least as it was then. Changes that begin there, or before, lead on; where
 * some are missing, those after that place are to be read, and only of messages that are kept.
 *
 * <p>They are read over HTTP: an answer on the live connection looks like what comes unasked, and
 * would not tell which messages it leaves out. Any thread.
 */
final class ChangeFeeds {

  private static final Logger LOG = LoggerFactory.getLogger(ChangeFeeds.class);

  /** For a read that failed or brought nothing. */
  private static final Backoff REPEAT = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(10));

  /** Nothing of a room is kept. */
  static final long NOTHING = Long.MAX_VALUE;

  /**
   * Changes to be read.
   *
   * @param minSeq the oldest message that was kept when it was asked
   */
  record Question(String roomId, long afterRev, long minSeq) {}

  private static final class Feed {
    final String roomId;
    long rev;
    long newest;

    /**
     * The last answer ended before the newest change. A message that had changed again was left for
     * the next one, and with it which reactions to it are the reader's own.
     */
    boolean isCut;

    boolean asking;
    int failures;
    long notBefore;

    Feed(String roomId, long rev) {
      this.roomId = roomId;
      this.rev = rev;
    }
  }

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Map<String, Feed> feeds = new HashMap<>();
  private final Set<Feed> behind = new LinkedHashSet<>();

  /** Places of rooms that have no feed yet. */
  private final Map<String, Long> stored = new HashMap<>();

  private final Cursors cursors;
  private final boolean areWanted;
  private final ToLongFunction<String> firstKept;
  private final RandomGenerator random;

  /**
   * @param areWanted otherwise rooms stand where they are until somebody wants to hear of changes
   * @param known rooms of which messages were given out in an earlier life
   * @param firstKept the oldest message of a room whose changes matter, or {@link #NOTHING}
   */
  ChangeFeeds(
      boolean areWanted,
      Set<String> known,
      Cursors cursors,
      ToLongFunction<String> firstKept,
      RandomGenerator random) {
    known.forEach(roomId -> stored.put(roomId, 0L));
    stored.putAll(cursors.loadRevs());
    this.areWanted = areWanted;
    this.cursors = cursors;
    this.firstKept = firstKept;
    this.random = random;
  }

  /**
   * A room stood there when a connection began: after all that came before.
   *
   * @return false when it stood further on already: the server was restored from a backup
   */
  boolean resume(String roomId, long lastRev) {
    if (!areWanted) {
      return true;
    }
    lock.lock();
    try {
      Feed feed = feed(roomId, lastRev);
      if (lastRev < feed.rev) {
        feed.rev = lastRev;
        feed.newest = lastRev;
        keep(feed);
        return false;
      }
    } finally {
      lock.unlock();
    }
    locate(roomId, lastRev);
    return true;
  }

  /** A room stands there, or did a moment ago. */
  void locate(String roomId, long lastRev) {
    if (!areWanted) {
      return;
    }
    lock.lock();
    try {
      heardOf(feed(roomId, lastRev), lastRev);
    } finally {
      lock.unlock();
    }
  }

  /** Messages are given out that were read when the room stood there. */
  void joined(String roomId, long rev) {
    lock.lock();
    try {
      Feed feed = feeds.get(roomId);
      if (feed != null && rev < feed.rev) {
        heardOf(feed, feed.rev);
        feed.rev = rev;
        heardOf(feed, rev);
        keep(feed);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Changes came unasked; returns whether they lead on, and are to be given out. */
  boolean take(Changes changes) {
    lock.lock();
    try {
      Feed feed = feed(changes.roomId(), changes.afterRev());
      boolean leads = !feed.isCut && changes.afterRev() <= feed.rev && changes.rev() > feed.rev;
      if (leads) {
        feed.rev = changes.rev();
      }
      heardOf(feed, changes.rev());
      return leads;
    } finally {
      lock.unlock();
    }
  }

  /** The same for the answer to a question. */
  boolean answered(Question question, Changes changes) {
    lock.lock();
    try {
      Feed feed = feeds.get(question.roomId);
      if (feed == null) {
        return false;
      }
      feed.asking = false;
      // Older messages may have come in meanwhile, or some that were read before.
      boolean isWhole =
          feed.rev >= question.afterRev
              && firstKept.applyAsLong(question.roomId) >= question.minSeq;
      boolean leads = isWhole && changes.rev() > feed.rev;
      if (leads) {
        feed.rev = changes.rev();
        feed.isCut = changes.hasMore();
      }
      if (changes.rev() > question.afterRev || !isWhole || feed.newest <= feed.rev) {
        feed.failures = 0;
        heardOf(feed, changes.rev() + (changes.hasMore() ? 1 : 0));
      } else {
        repeatLater(feed, Duration.ZERO);
      }
      return leads;
    } finally {
      lock.unlock();
    }
  }

  /** A question could not be answered now. */
  void failed(Question question, Duration retryAfter) {
    lock.lock();
    try {
      Feed feed = feeds.get(question.roomId);
      if (feed != null) {
        feed.asking = false;
        repeatLater(feed, retryAfter);
      }
    } finally {
      lock.unlock();
    }
  }

  /** The room is not there for this user; nothing is asked until it is heard of again. */
  void gone(Question question) {
    lock.lock();
    try {
      Feed feed = feeds.get(question.roomId);
      if (feed != null) {
        feed.asking = false;
        feed.newest = feed.rev;
        behind.remove(feed);
      }
    } finally {
      lock.unlock();
    }
  }

  /** The room never stood where it was asked: all of it is read anew. */
  void restart(Question question) {
    lock.lock();
    try {
      Feed feed = feeds.get(question.roomId);
      if (feed != null) {
        feed.asking = false;
        feed.rev = 0;
        feed.newest = 0;
        behind.add(feed); // wherever it stands
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  /** The connection is gone, and with it every question. */
  void disconnected() {
    lock.lock();
    try {
      for (Feed feed : feeds.values()) {
        feed.asking = false;
        feed.failures = 0;
      }
      behind.clear();
    } finally {
      lock.unlock();
    }
  }

  /** The next to ask; blocks until there is one. */
  Question next() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      while (true) {
        long now = System.nanoTime();
        long wait = TimeUnit.HOURS.toNanos(1);
        Iterator<Feed> waiting = behind.iterator();
        while (waiting.hasNext()) {
          Feed feed = waiting.next();
          if (feed.failures > 0 && feed.notBefore - now > 0) {
            wait = Math.min(wait, feed.notBefore - now);
            continue;
          }
          waiting.remove();
          Question question = question(feed);
          if (question != null) {
            return question;
          }
        }
        changed.awaitNanos(wait);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Null when nothing of the room is kept: then it stands where it stands. */
  private @Nullable Question question(Feed feed) {
    long minSeq = firstKept.applyAsLong(feed.roomId);
    if (minSeq == NOTHING) {
      feed.rev = Math.max(feed.rev, feed.newest);
      feed.isCut = false;
      return null;
    }
    feed.asking = true;
    return new Question(feed.roomId, feed.rev, minSeq);
  }

  private void heardOf(Feed feed, long rev) {
    feed.newest = Math.max(feed.newest, rev);
    if (feed.newest > feed.rev && !feed.asking && behind.add(feed)) {
      changed.signalAll();
    }
  }

  private void repeatLater(Feed feed, Duration retryAfter) {
    Duration wait = retryAfter.plus(REPEAT.wait(feed.failures++, random));
    feed.notBefore = System.nanoTime() + wait.toNanos();
    heardOf(feed, feed.rev);
  }

  private Feed feed(String roomId, long otherwise) {
    return feeds.computeIfAbsent(
        roomId,
        id -> {
          Long known = stored.remove(id);
          Feed feed = new Feed(id, known == null ? otherwise : known);
          if (known == null) {
            keep(feed);
          }
          return feed;
        });
  }

  private void keep(Feed feed) {
    try {
      cursors.putRev(feed.roomId, feed.rev);
    } catch (RuntimeException e) {
      LOG.atWarn().addKeyValue("roomId", feed.roomId).setCause(e).log("a cursor was not kept");
    }
  }
}
