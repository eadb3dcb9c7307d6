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
 * The rooms that have a member on this gateway, and the one place where their messages are put in
 * order: whatever arrives, a room's messages leave for the event loops by {@code seq}, each once. A
 * hint that jumps ahead makes the missing part be read from the store; hints are never trusted to
 * be complete.
 *
 * <p>Any thread; nothing here blocks but the reading of a gap, which has a virtual thread of its
 * own. The one lock covers putting in order, encoding and handing over to the loops, so that what
 * is read from the store and what arrives live cannot overtake each other.
 */
public final class RoomFeeds {

  private static final Logger LOG = LoggerFactory.getLogger(RoomFeeds.class);
  private static final Duration SUBSCRIBE_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration LOOK_AGAIN = Duration.ofMillis(2);
  private static final int PAGE = 200;

  /**
   * Widest gap that is filled here, in messages. A wider one is left to the clients, who see the
   * jump and sync at their own pace.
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
   * Takes a hold on each room, and begins to subscribe to those that nobody held; see {@link
   * RoomFeed#subscribed}. Each hold is given back with {@link #release}.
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
                  // The inbox subscribes as soon as it can and then tells of a possible loss.
                  LOG.warn(
                      "{} rooms wait for their subscription: {}", fresh.size(), failure.toString());
                }
                fresh.forEach(feed -> feed.subscribed().complete(null));
              });
    }
    return held;
  }

  /** Gives back holds. */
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

  /** Tells where rooms stood in the store after their subscription was in place. */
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

  /** Committed messages, as they were heard of. */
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
          // Told once more, long after its commit: whose reactions these are, the store knows.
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

  /** A frame of the moment for everybody in a room. */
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

  /** A room that somebody here holds. */
  @Nullable RoomFeed find(RoomId room) {
    return feeds.get(room);
  }

  /**
   * Waits until the messages of a room were handed on up to one that the store has. Virtual thread.
   */
  void awaitTold(RoomFeed feed, long seq) throws InterruptedException {
    while (feed.position() < seq && feeds.get(feed.roomId()) == feed) {
      if (isMissing(feed, seq)) {
        fill(feed);
      } else {
        Thread.sleep(LOOK_AGAIN); // somebody else fills the gap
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

  /** Every room here. */
  List<RoomId> rooms() {
    return List.copyOf(feeds.keySet());
  }

  int size() {
    return feeds.size();
  }

  /**
   * Compares with the store.
   *
   * @param certain whether what is missing is lost; otherwise it may be on its way, and counts as
   *     lost if it is still missing at the next comparison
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

  /** Virtual thread: reads what is missing until nothing is. */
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
   * @param reactions who reacted to these messages before they came here
   * @return whether the gap is closed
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
