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
 * Tracks the position of each room in its stream of message changes. Thread-safe.
 *
 * <p>Each room has a {@code rev}: every delivered message is at least as new as that revision. A
 * batch that starts at or before it advances the position. After a gap, the missing changes are
 * fetched, but only for messages that the application retains.
 *
 * <p>Fetches use HTTP, because on the WebSocket a response would look like a pushed batch and would
 * not show which messages it omits.
 */
final class ChangeFeeds {

  private static final Logger LOG = LoggerFactory.getLogger(ChangeFeeds.class);

  /** Backoff for a fetch that failed or made no progress. */
  private static final Backoff REPEAT = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(10));

  /** Indicates that no messages of a room are retained. */
  static final long NOTHING = Long.MAX_VALUE;

  /**
   * A request for missing changes.
   *
   * @param minSeq the oldest retained message at the time of the request
   */
  record Question(String roomId, long afterRev, long minSeq) {}

  private static final class Feed {
    final String roomId;
    long rev;
    long newest;

    /**
     * Whether the last response ended before the newest change. A message that changed again is
     * then deferred to the next response, along with which of its reactions are the user's own.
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

  /** Stored positions of rooms that have no feed yet. */
  private final Map<String, Long> stored = new HashMap<>();

  private final Cursors cursors;
  private final boolean areWanted;
  private final ToLongFunction<String> firstKept;
  private final RandomGenerator random;

  /**
   * @param areWanted whether changes are enabled; if not, positions stay unchanged until they are
   * @param known the rooms with messages delivered in a previous run
   * @param firstKept returns the oldest message of a room whose changes are needed, or {@link
   *     #NOTHING}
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
   * Records a room's revision at the start of a connection, which is at least as new as anything
   * received before.
   *
   * @return false if the client is ahead of the server, which means that the server was restored
   *     from a backup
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

  /** Records a room's latest known revision, which may be slightly out of date. */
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

  /**
   * Rewinds a room to the revision at which newly delivered messages were read, if that is older.
   */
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

  /** Accepts pushed changes. Returns whether they advance the position and should be delivered. */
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

  /** Accepts fetched changes. Returns whether they advance the position and should be delivered. */
  boolean answered(Question question, Changes changes) {
    lock.lock();
    try {
      Feed feed = feeds.get(question.roomId);
      if (feed == null) {
        return false;
      }
      feed.asking = false;
      // Older messages, or messages read at an older revision, may have arrived during the request.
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

  /** Schedules a retry of a failed request. */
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

  /** Stops fetching for a room that the user cannot access, until it is reported again. */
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

  /** Refetches all changes of a room after the server rejected the revision as unknown. */
  void restart(Question question) {
    lock.lock();
    try {
      Feed feed = feeds.get(question.roomId);
      if (feed != null) {
        feed.asking = false;
        feed.rev = 0;
        feed.newest = 0;
        behind.add(feed); // fetch regardless of the known revision
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Abandons all requests after a disconnect. */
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

  /** Returns the next request, blocking until one is due. */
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

  /** Returns null and skips to the newest revision if no messages of the room are retained. */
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
