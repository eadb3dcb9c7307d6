package io.kodama.core.gateway.rooms;

import io.kodama.core.delivery.ChangedMessage;
import io.kodama.core.gateway.ports.ConnectionIndex;
import io.kodama.core.protocol.MessagePageLimit;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.store.ChangePage;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageChangeStore.OwnReaction;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.Backoff;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers message changes to the connections that requested them. Unless a hint has the only
 * missing change, the gateway reads the changes from the store once for all local subscribers and
 * delivers them after the messages they apply to. Thread-safe; each room is read on its own virtual
 * thread.
 */
public final class MessageChangeDispatcher {

  private static final Logger LOG = LoggerFactory.getLogger(MessageChangeDispatcher.class);

  /** Changed messages per read and per frame. */
  private static final int BATCH_SIZE = 100;

  /** A frame is sent to many connections and must fit into each write queue. */
  private static final int MAX_BYTES = 32 * 1024;

  /**
   * If the gateway lags by more changes than this, only the newest are delivered. Clients detect
   * the gap and request what they need.
   */
  private static final int MAX_LAG = 2_000;

  private final MessageChangeStore store;
  private final RoomFeeds feeds;
  private final ConnectionIndex<? extends RoomConnection> connections;
  private final Executor virtualThreads;

  public MessageChangeDispatcher(
      MessageChangeStore store,
      RoomFeeds feeds,
      ConnectionIndex<? extends RoomConnection> connections,
      Executor virtualThreads) {
    this.store = store;
    this.feeds = feeds;
    this.connections = connections;
    this.virtualThreads = virtualThreads;
  }

  /** Checks the room heads read from the store for undelivered changes. */
  public void compare(Map<RoomId, RoomHead> stored) {
    stored.forEach((room, head) -> onRevision(room, head.rev(), null));
  }

  /** Records that a room has reached this revision and starts delivery if needed. */
  public void onRevision(RoomId room, long rev, @Nullable ChangedMessage change) {
    RoomFeed feed = feeds.find(room);
    if (feed == null || !feed.revs().announce(rev)) {
      return;
    }
    boolean done = false;
    try {
      done = change != null && deliverFromHint(feed, rev, change);
    } finally {
      if (!done) {
        virtualThreads.execute(() -> deliverAll(feed));
      }
    }
  }

  /** Delivers a change if everything before it was delivered. Returns true if nothing is left. */
  private boolean deliverFromHint(RoomFeed feed, long rev, ChangedMessage change) {
    if (feed.revs().completeUpTo() != rev - 1
        || !feeds.isDispatched(feed, change.message().seq())
        || MentionSender.precedesChange(feed, change.message())) {
      return false;
    }
    dispatchToShards(
        feed, frame(feed.roomId(), rev - 1, rev, List.of(change.message()), change.reactions()));
    return feed.revs().markDelivered(rev, true);
  }

  /** Delivers changes until the room has caught up. Runs on a virtual thread. */
  private void deliverAll(RoomFeed feed) {
    Backoff backoff =
        new Backoff(Duration.ofMillis(50), Duration.ofSeconds(2), RandomGenerator.getDefault());
    boolean done = false;
    try {
      while (!done) {
        done = deliverBatch(feed, backoff);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Delivers one batch and returns true if nothing is left. */
  private boolean deliverBatch(RoomFeed feed, Backoff backoff) throws InterruptedException {
    if (feeds.find(feed.roomId()) != feed) {
      return true;
    }
    try {
      long after = feed.revs().delivered();
      long known = feed.revs().completeUpTo();
      ChangePage page = store.listChangesAfter(feed.roomId(), after, 0, BATCH_SIZE);
      if (page.lastRev() - after > MAX_LAG) {
        after = page.lastRev() - BATCH_SIZE;
        known = after;
        page = store.listChangesAfter(feed.roomId(), after, 0, BATCH_SIZE);
      }
      if (page.messages().isEmpty()) {
        feed.revs().reset(page.lastRev());
        return true;
      }
      List<Message> fitting = MessagePageLimit.first(page.messages(), MAX_BYTES);
      long rev =
          fitting.size() < page.messages().size() ? fitting.getLast().revision().rev() : page.rev();
      List<OwnReaction> own = store.listReactionChanges(feed.roomId(), known, rev);
      feeds.awaitDispatched(feed, fitting.stream().mapToLong(Message::seq).max().orElse(0));
      feeds.announceMentions(feed, fitting);
      dispatchToShards(feed, frame(feed.roomId(), after, rev, fitting, own));
      backoff.reset();
      return feed.revs().markDelivered(rev, rev >= page.lastRev());
    } catch (StoreUnavailableException e) {
      LOG.atDebug().log(
          "Changes of room {} are waiting for the database: {}", feed.roomId(), e.toString());
      Thread.sleep(backoff.next());
      return false;
    } catch (RuntimeException e) {
      LOG.atError()
          .addKeyValue("roomId", feed.roomId())
          .setCause(e)
          .log("Failed to send message changes, retrying");
      Thread.sleep(backoff.next());
      return false;
    }
  }

  private static void dispatchToShards(RoomFeed feed, ChangesFrame frame) {
    for (LoopShard shard : feed.shards()) {
      shard.execute(() -> shard.deliver(frame));
    }
  }

  private ChangesFrame frame(
      RoomId room, long after, long rev, List<Message> messages, List<OwnReaction> own) {
    Function<List<Message>, byte[]> encoding =
        personalized -> ServerFrames.changes(room, after, rev, personalized, false);
    List<RoomConnection> actors =
        own.stream()
            .map(OwnReaction::userId)
            .distinct()
            .<RoomConnection>flatMap(user -> connections.ofUser(user).stream())
            .toList();
    return new ChangesFrame(
        room,
        after,
        rev,
        messages,
        encoding.apply(messages),
        new PersonalizedFrames(messages, own, encoding),
        actors);
  }
}
