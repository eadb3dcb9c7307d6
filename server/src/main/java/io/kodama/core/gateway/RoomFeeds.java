package io.kodama.core.gateway;

import io.kodama.core.delivery.DeliveryInbox;
import io.kodama.core.store.ChangeStore;
import io.kodama.core.store.ChangeStore.OwnReaction;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.telemetry.Metrics.ReconciledFor;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The feeds of all rooms that have a member on this gateway, and the only place where messages are
 * ordered. Whatever arrives, a room's messages are dispatched to the event loops in {@code seq}
 * order, once each. Hints are never assumed to be complete: if one skips ahead, the missing
 * messages are read from the store.
 *
 * <p>Thread-safe. Only gap fills block, each on its own virtual thread. A single lock covers
 * ordering, encoding and dispatch to the loops, so that messages read from the store and live
 * messages cannot overtake each other.
 */
public final class RoomFeeds {

  private static final Logger LOG = LoggerFactory.getLogger(RoomFeeds.class);
  private static final Duration SUBSCRIBE_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration LOOK_AGAIN = Duration.ofMillis(2);
  private static final int PAGE = 200;

  /**
   * The largest gap that the gateway fills, in messages. Larger gaps are left to the clients, which
   * detect them and sync at their own pace.
   */
  private static final int MAX_GAP = 2_000;

  private final Map<RoomId, RoomFeed> feeds = new ConcurrentHashMap<>();
  private final ReentrantLock turn = new ReentrantLock();
  private final DeliveryInbox inbox;
  private final MessageStore store;
  private final ChangeStore changes;
  private final Executor virtualThreads;
  private final Metrics metrics;

  RoomFeeds(
      DeliveryInbox inbox,
      MessageStore store,
      ChangeStore changes,
      Executor virtualThreads,
      Metrics metrics) {
    this.inbox = inbox;
    this.store = store;
    this.changes = changes;
    this.virtualThreads = virtualThreads;
    this.metrics = metrics;
  }

  /**
   * Retains the feed of each room, and starts a bus subscription for each new feed (see {@link
   * RoomFeed#subscribed}). Each feed must be released with {@link #release}.
   */
  List<RoomFeed> hold(Collection<RoomId> rooms) {
    List<RoomFeed> held = new ArrayList<>(rooms.size());
    List<RoomFeed> fresh = new ArrayList<>();
    for (RoomId room : rooms) {
      RoomFeed feed =
          feeds.compute(
              room,
              (id, known) -> {
                RoomFeed one = known == null ? new RoomFeed(id) : known;
                if (known == null) {
                  fresh.add(one);
                }
                one.hold();
                return one;
              });
      held.add(feed);
    }
    if (!fresh.isEmpty()) {
      inbox
          .subscribe(fresh.stream().map(RoomFeed::roomId).toList())
          .toCompletableFuture()
          .copy()
          .orTimeout(SUBSCRIBE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
          .whenComplete(
              (done, failure) -> {
                if (failure != null) {
                  // The inbox subscribes as soon as it can and then reports a possible loss.
                  LOG.warn(
                      "{} rooms wait for their subscription: {}", fresh.size(), failure.toString());
                }
                fresh.forEach(feed -> feed.subscribed().complete(null));
              });
    }
    return held;
  }

  /** Releases retained feeds. */
  void release(Collection<RoomFeed> held) {
    for (RoomFeed feed : held) {
      feeds.computeIfPresent(
          feed.roomId(),
          (id, known) -> {
            if (!known.release()) {
              return known;
            }
            inbox.unsubscribe(List.of(id));
            return null;
          });
    }
  }

  /**
   * Initializes feeds with room heads that were read from the store after the bus subscription was
   * established.
   */
  void settle(Map<RoomFeed, RoomHead> stored) {
    turn.lock();
    try {
      stored.forEach(
          (feed, head) -> {
            feed.revs().settle(head.rev());
            if (feed.settle(head.seq())) {
              closeGap(feed, ReconciledFor.GAP);
            }
          });
    } finally {
      turn.unlock();
    }
  }

  /** Accepts hints for committed messages, in arrival order. */
  void accept(List<Message> messages, Instant committedAt) {
    turn.lock();
    try {
      Dispatch dispatch = new Dispatch();
      for (Message message : messages) {
        RoomFeed feed = feeds.get(message.roomId());
        if (feed == null) {
          continue;
        }
        if (!message.revision().reactions().isEmpty()) {
          // A message republished long after its commit. Read it from the store, which knows who
          // reacted.
          if (feed.shouldReach(message.seq())) {
            closeGap(feed, ReconciledFor.GAP);
          }
        } else {
          switch (feed.offer(message.seq())) {
            case NEXT -> {
              dispatch.add(feed, message, List.of(), committedAt);
              metrics.traces().delivered(message.clientId(), committedAt);
            }
            case GAP -> closeGap(feed, ReconciledFor.GAP);
            case OLD, WAITS -> {}
          }
        }
      }
      dispatch.send();
    } finally {
      turn.unlock();
    }
  }

  /** Sends an ephemeral frame to all local members of a room. */
  void tell(RoomFrame roomFrame) {
    RoomFeed feed = feeds.get(roomFrame.roomId());
    if (feed == null) {
      return;
    }
    turn.lock();
    try {
      Dispatch dispatch = new Dispatch();
      dispatch.add(feed, roomFrame);
      dispatch.send();
    } finally {
      turn.unlock();
    }
  }

  /** Returns the feed of a room, or null if it is not retained. */
  @Nullable RoomFeed find(RoomId room) {
    return feeds.get(room);
  }

  /**
   * Blocks until the room's messages have been dispatched up to a stored {@code seq}. Call on a
   * virtual thread.
   */
  void awaitTold(RoomFeed feed, long seq) throws InterruptedException {
    while (feed.position() < seq && feeds.get(feed.roomId()) == feed) {
      if (isMissing(feed, seq)) {
        fill(feed);
      } else {
        Thread.sleep(LOOK_AGAIN); // another thread is filling the gap
      }
    }
  }

  private boolean isMissing(RoomFeed feed, long seq) {
    turn.lock();
    try {
      return feed.shouldReach(seq);
    } finally {
      turn.unlock();
    }
  }

  /** Returns all rooms that have a feed. */
  List<RoomId> rooms() {
    return List.copyOf(feeds.keySet());
  }

  int size() {
    return feeds.size();
  }

  /**
   * Compares the feeds with room heads read from the store.
   *
   * @param certain whether missing messages are known to be lost. Otherwise they may be in transit,
   *     and count as lost only if still missing at the next comparison.
   */
  void compare(Map<RoomId, RoomHead> stored, boolean certain) {
    turn.lock();
    try {
      stored.forEach(
          (room, head) -> {
            long seq = head.seq();
            RoomFeed feed = feeds.get(room);
            if (feed != null && (certain ? feed.shouldReach(seq) : feed.shouldHaveReached(seq))) {
              closeGap(feed, ReconciledFor.POSSIBLE_LOSS);
            }
          });
    } finally {
      turn.unlock();
    }
  }

  private void closeGap(RoomFeed feed, ReconciledFor reason) {
    metrics.reconciled(reason);
    virtualThreads.execute(() -> fill(feed));
  }

  /** Reads missing messages until the gap is closed. Runs on a virtual thread. */
  private void fill(RoomFeed feed) {
    Backoff backoff =
        new Backoff(Duration.ofMillis(50), Duration.ofSeconds(2), RandomGenerator.getDefault());
    while (feeds.get(feed.roomId()) == feed) {
      try {
        long from = feed.position() + 1;
        List<Message> run = store.run(feed.roomId(), from, from + PAGE - 1, PAGE);
        if (handOn(feed, run, changes.reactionsTo(feed.roomId(), run))) {
          return;
        }
        backoff.reset();
      } catch (StoreUnavailableException e) {
        LOG.warn(
            "room {} has a gap that the store cannot fill now: {}", feed.roomId(), e.toString());
        if (!pause(backoff.next())) {
          return;
        }
      }
    }
  }

  /**
   * @param reactions the reactions that these messages received before they reached this gateway
   * @return true if the gap is closed
   */
  private boolean handOn(RoomFeed feed, List<Message> run, List<OwnReaction> reactions) {
    turn.lock();
    try {
      Dispatch dispatch = new Dispatch();
      for (Message message : run) {
        if (feed.offer(message.seq()) == RoomFeed.Verdict.NEXT) {
          dispatch.add(feed, message, reactions, null);
        }
      }
      dispatch.send();
      if (run.isEmpty()) {
        feed.abandonGap();
        return true;
      }
      if (feed.newestHeard() - feed.position() > MAX_GAP) {
        feed.jumpTo(feed.newestHeard() - PAGE);
      }
      return feed.endClosing();
    } finally {
      turn.unlock();
    }
  }

  private static boolean pause(Duration time) {
    try {
      Thread.sleep(time);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
