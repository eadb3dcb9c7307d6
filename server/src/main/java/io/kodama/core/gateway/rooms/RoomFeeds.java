package io.kodama.core.gateway.rooms;

import io.kodama.core.delivery.DeliveryInbox;
import io.kodama.core.gateway.coalesce.LargeRoomMarkers;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.store.EpochChange;
import io.kodama.core.store.MentionStatusStore;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageChangeStore.OwnReaction;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomHead;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.runtime.LogThrottle;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.telemetry.Metrics.ReconciliationReason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
  private static final Duration POLL_INTERVAL = Duration.ofMillis(2);
  private static final int PAGE_SIZE = 200;

  /**
   * The largest gap that the gateway fills, in messages. Larger gaps are left to the clients, which
   * detect them and sync at their own pace.
   */
  private static final int MAX_GAP = 2_000;

  private final Map<RoomId, RoomFeed> feeds = new ConcurrentHashMap<>();
  private final ReentrantLock orderingLock = new ReentrantLock();
  private final LogThrottle stackTraces = new LogThrottle();
  private final DeliveryInbox inbox;
  private final MessageStore store;
  private final MessageChangeStore changes;
  private final ProfileStore profiles;
  private final MentionSender mentions;
  private final Duration retention;
  private final Executor virtualThreads;
  private final Metrics metrics;

  public RoomFeeds(
      DeliveryInbox inbox,
      MessageStore store,
      MessageChangeStore changes,
      ProfileStore profiles,
      MentionStatusStore mentions,
      Duration retention,
      Executor virtualThreads,
      Metrics metrics) {
    this.inbox = inbox;
    this.store = store;
    this.changes = changes;
    this.profiles = profiles;
    this.mentions = new MentionSender(mentions);
    this.retention = retention;
    this.virtualThreads = virtualThreads;
    this.metrics = metrics;
  }

  /**
   * Retains the feed of each room, and starts a bus subscription for each new feed (see {@link
   * RoomFeed#subscribed}). Each feed must be released with {@link #release}.
   */
  public List<RoomFeed> retain(Collection<RoomId> rooms) {
    List<RoomFeed> held = new ArrayList<>(rooms.size());
    List<RoomFeed> created = new ArrayList<>();
    for (RoomId room : rooms) {
      RoomFeed feed =
          feeds.compute(
              room,
              (id, known) -> {
                RoomFeed one = known == null ? new RoomFeed(id) : known;
                if (known == null) {
                  created.add(one);
                }
                one.retain();
                return one;
              });
      held.add(feed);
    }
    if (!created.isEmpty()) {
      inbox
          .subscribe(created.stream().map(RoomFeed::roomId).toList())
          .toCompletableFuture()
          .copy()
          .orTimeout(SUBSCRIBE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
          .whenComplete(
              (done, failure) -> {
                if (failure != null) {
                  // The inbox subscribes as soon as it can and then reports a possible loss.
                  LOG.warn(
                      "Subscriptions to {} rooms are still pending: {}",
                      created.size(),
                      failure.toString());
                }
                created.forEach(feed -> feed.subscribed().complete(null));
              });
    }
    return held;
  }

  /**
   * Releases the feeds of a closed connection after some seconds. A client that reconnects to this
   * gateway then needs no new bus subscription and no second read of its rooms.
   */
  void releaseLater(Collection<RoomFeed> held, LoopShard shard) {
    if (!held.isEmpty()) {
      shard.executeAfter(retention, () -> release(held));
    }
  }

  /** Releases retained feeds. */
  public void release(Collection<RoomFeed> held) {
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
  public void initialize(Map<RoomFeed, RoomHead> stored) {
    orderingLock.lock();
    try {
      stored.forEach(
          (feed, head) -> {
            feed.revs().initialize(head.rev());
            if (feed.initialize(head.seq())) {
              startGapFill(feed, ReconciliationReason.GAP);
            }
          });
    } finally {
      orderingLock.unlock();
    }
  }

  /**
   * Restarts the feeds that have dispatched lost messages or changes at their stored heads.
   *
   * @return the number of such feeds
   */
  public int rewind(EpochChange change, Map<RoomId, RoomHead> stored) {
    orderingLock.lock();
    try {
      int rewound = 0;
      for (RoomFeed feed : feeds.values()) {
        RoomHead head = stored.get(feed.roomId());
        if (head != null
            && change.hasLost(
                feed.roomId(), new RoomHead(feed.position(), feed.revs().newest(0)))) {
          feed.restartAt(head);
          rewound++;
        }
      }
      return rewound;
    } finally {
      orderingLock.unlock();
    }
  }

  /** Accepts hints for committed messages, in arrival order. */
  public void accept(List<Message> messages, Instant committedAt) {
    orderingLock.lock();
    try {
      FanOutBatch dispatch = new FanOutBatch();
      for (Message message : messages) {
        RoomFeed feed = feeds.get(message.roomId());
        if (feed == null) {
          continue;
        }
        if (!message.revision().reactions().isEmpty() || message.extras().hasResponses()) {
          // A message republished long after its commit. Read it from the store, which knows who
          // reacted.
          if (feed.detectGap(message.seq())) {
            startGapFill(feed, ReconciliationReason.GAP);
          }
        } else if (feed.isCrowded() || MentionSender.precedesMessage(feed, message)) {
          // Loading the author and the mentions blocks. A gap fill preserves the order.
          if (feed.detectGap(message.seq())) {
            virtualThreads.execute(() -> fillGap(feed));
          }
        } else {
          switch (feed.offer(message.seq())) {
            case NEXT -> {
              dispatch.add(feed, message, List.of(), committedAt);
              metrics.traces().recordDelivery(message.clientId(), committedAt);
            }
            case GAP -> startGapFill(feed, ReconciliationReason.GAP);
            case OLD, WAITS -> {}
          }
        }
      }
      dispatch.send();
    } finally {
      orderingLock.unlock();
    }
  }

  /** Sends an ephemeral frame to all local members of a room. */
  void broadcast(RoomFrame roomFrame) {
    RoomFeed feed = feeds.get(roomFrame.roomId());
    if (feed == null) {
      return;
    }
    orderingLock.lock();
    try {
      FanOutBatch dispatch = new FanOutBatch();
      dispatch.add(feed, roomFrame);
      dispatch.send();
    } finally {
      orderingLock.unlock();
    }
  }

  /**
   * Sends a {@code read} or {@code typing} frame to the local observers of a room. Most have no
   * recipient, and are dropped without encoding them or waking an event loop.
   */
  public void broadcast(RoomId room, boolean essential, Supplier<ActivityFrame> encoder) {
    RoomFeed feed = feeds.get(room);
    if (feed == null) {
      return;
    }
    ActivityFrame encoded = null;
    for (LoopShard shard : feed.shards()) {
      if (shard.hasObservers(room, essential)) {
        ActivityFrame frame = encoded == null ? encoder.get() : encoded;
        encoded = frame;
        shard.execute(() -> shard.deliver(frame));
      }
    }
  }

  /** See {@link RoomFeed#markers}. */
  public Optional<LargeRoomMarkers> findMarkers(RoomId room) {
    return Optional.ofNullable(feeds.get(room)).map(RoomFeed::markers);
  }

  /** Returns the feed of a room, or null if it is not retained. */
  @Nullable RoomFeed find(RoomId room) {
    return feeds.get(room);
  }

  /**
   * Blocks until the room's messages have been dispatched up to a stored {@code seq}. Call on a
   * virtual thread.
   */
  void awaitDispatched(RoomFeed feed, long seq) throws InterruptedException {
    while (feed.position() < seq && feeds.get(feed.roomId()) == feed) {
      if (isMissing(feed, seq)) {
        fillGap(feed);
      } else {
        Thread.sleep(POLL_INTERVAL); // another thread is filling the gap
      }
    }
  }

  /** Returns whether a message has been passed to the event loops. */
  boolean isDispatched(RoomFeed feed, long seq) {
    orderingLock.lock();
    try {
      return feed.position() >= seq;
    } finally {
      orderingLock.unlock();
    }
  }

  private boolean isMissing(RoomFeed feed, long seq) {
    orderingLock.lock();
    try {
      return feed.detectGap(seq);
    } finally {
      orderingLock.unlock();
    }
  }

  /** Returns all rooms that have a feed. */
  public List<RoomId> rooms() {
    return List.copyOf(feeds.keySet());
  }

  public int size() {
    return feeds.size();
  }

  /**
   * Compares the feeds with room heads read from the store.
   *
   * @param certain whether missing messages are known to be lost. Otherwise they may be in transit,
   *     and count as lost only if still missing at the next comparison.
   */
  public void compare(Map<RoomId, RoomHead> stored, boolean certain) {
    orderingLock.lock();
    try {
      stored.forEach(
          (room, head) -> {
            long seq = head.seq();
            RoomFeed feed = feeds.get(room);
            if (feed != null && (certain ? feed.detectGap(seq) : feed.detectPersistentGap(seq))) {
              startGapFill(feed, ReconciliationReason.POSSIBLE_LOSS);
            }
          });
    } finally {
      orderingLock.unlock();
    }
  }

  private void startGapFill(RoomFeed feed, ReconciliationReason reason) {
    metrics.recordReconciliation(reason);
    virtualThreads.execute(() -> fillGap(feed));
  }

  /** Reads missing messages until the gap is closed. Runs on a virtual thread. */
  private void fillGap(RoomFeed feed) {
    Backoff backoff =
        new Backoff(Duration.ofMillis(50), Duration.ofSeconds(2), RandomGenerator.getDefault());
    while (feeds.get(feed.roomId()) == feed) {
      try {
        long from = feed.position() + 1;
        List<Message> run = store.readRange(feed.roomId(), from, from + PAGE_SIZE - 1, PAGE_SIZE);
        boolean mentionsMany =
            run.stream().anyMatch(one -> MentionSender.precedesMessage(feed, one));
        queueAuthors(feed, run, feed.isCrowded(), mentionsMany);
        mentions.sendBeforeMessages(feed, run);
        if (dispatchRange(feed, run, changes.listReactions(feed.roomId(), run))) {
          return;
        }
        backoff.reset();
      } catch (RuntimeException e) {
        // Retry after any failure: while this gap fill is marked as running, no other one starts.
        LOG.atWarn()
            .setCause(e instanceof StoreUnavailableException || !stackTraces.isDue() ? null : e)
            .log(
                "Cannot fill a message gap in room {} from the database yet: {}",
                feed.roomId(),
                e.toString());
        if (!pause(backoff.next())) {
          return;
        }
      }
    }
  }

  /** Sends the authors and {@code mention} frames that precede changes. Blocks. */
  void announceMentions(RoomFeed feed, List<Message> changed) {
    if (!feed.hasMentionSubscribers()) {
      return;
    }
    List<Message> edited =
        changed.stream().filter(one -> MentionSender.precedesChange(feed, one)).toList();
    queueAuthors(feed, edited, false, !edited.isEmpty());
    mentions.sendBeforeChanges(feed, edited);
  }

  /**
   * Queues the profiles of authors whom many clients would look up at once. They are written
   * together with the messages. Guests need no filter, because they may see the authors in their
   * rooms.
   */
  private void queueAuthors(
      RoomFeed feed, List<Message> run, boolean isCrowded, boolean mentionsMany) {
    if (!isCrowded && !mentionsMany) {
      return;
    }
    List<UserProfile> authors =
        profiles.findUserProfiles(run.stream().map(Message::userId).distinct().toList());
    if (!authors.isEmpty()) {
      byte[] frame = ServerFrames.people(authors);
      Consumer<RoomSubscription> queue =
          subscription -> {
            RoomConnection connection = subscription.connection();
            if ((isCrowded && subscription.wantsAuthors())
                || (mentionsMany
                    && subscription.wantsMentions()
                    && connection.wantsProfileChanges())) {
              connection.enqueue(frame);
            }
          };
      for (LoopShard shard : feed.shards()) {
        shard.execute(() -> shard.forEachSubscription(feed.roomId(), queue));
      }
    }
  }

  /**
   * @param reactions the reactions that these messages received before they reached this gateway
   * @return true if the gap is closed
   */
  private boolean dispatchRange(RoomFeed feed, List<Message> run, List<OwnReaction> reactions) {
    orderingLock.lock();
    try {
      FanOutBatch dispatch = new FanOutBatch();
      for (Message message : run) {
        if (feed.offer(message.seq()) == RoomFeed.HintOrder.NEXT) {
          dispatch.add(feed, message, reactions, null);
        }
      }
      dispatch.send();
      if (run.isEmpty()) {
        feed.abandonGap();
        return true;
      }
      if (feed.newestAnnounced() - feed.position() > MAX_GAP) {
        feed.jumpTo(feed.newestAnnounced() - PAGE_SIZE);
      }
      return feed.endGapFill();
    } finally {
      orderingLock.unlock();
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
