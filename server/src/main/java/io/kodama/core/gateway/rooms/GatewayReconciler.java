package io.kodama.core.gateway.rooms;

import io.kodama.core.store.RoomHead;
import io.kodama.core.store.changes.ChangedRooms;
import io.kodama.core.store.changes.RoomChangeFeed;
import io.kodama.model.RoomId;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Reconciles the gateway's messages with the store. Every few seconds it compares the newest
 * message and change of each room that the change feed reports, which detects silently lost hints.
 * When the delivery bus reports a possible loss, it does so at once.
 */
public final class GatewayReconciler {

  public static final Job JOB =
      Job.delayed("delivery-reconciliation", Duration.ofSeconds(3)).formerly("reconciler");

  private final RoomFeeds feeds;
  private final MessageChangeDispatcher revisions;
  private final RoomChangeFeed roomChanges;
  private final AtomicInteger losses = new AtomicInteger();
  private volatile Runnable wake = () -> {};
  private long cursor = RoomChangeFeed.START;

  /** The stored heads that this gateway has not delivered yet. */
  private final Map<RoomId, RoomHead> undelivered = new HashMap<>();

  public GatewayReconciler(
      RoomFeeds feeds, MessageChangeDispatcher revisions, RoomChangeFeed roomChanges) {
    this.feeds = feeds;
    this.revisions = revisions;
    this.roomChanges = roomChanges;
  }

  public void start(JobRunner jobs, Duration interval) {
    wake =
        jobs.poll(JOB.withInterval(interval), roomChanges.changes(RoomChangeFeed.ROOMS), this::run)
            ::wake;
  }

  /** Signals that hints may have been lost up to now. Callable from any thread. */
  public void onPossibleLoss() {
    losses.incrementAndGet();
    wake.run();
  }

  /** Returns whether another run is needed. */
  private boolean run() {
    int pending = losses.get();
    ChangedRooms changed =
        roomChanges.readKnown(cursor, feeds::rooms, room -> feeds.find(room) != null);
    compareRooms(changed, pending > 0);
    losses.addAndGet(-pending);
    return !undelivered.isEmpty();
  }

  private void compareRooms(ChangedRooms changed, boolean certain) {
    changed.deleted(undelivered::keySet).forEach(undelivered::remove);
    changed.rooms().forEach((room, state) -> undelivered.put(room, state.head()));
    cursor = changed.cursor();
    undelivered.entrySet().removeIf(room -> isDelivered(room.getKey(), room.getValue()));
    feeds.compare(undelivered, certain);
    revisions.compare(undelivered);
  }

  /** A room without a feed needs nothing, because a new feed starts at the stored head. */
  private boolean isDelivered(RoomId room, RoomHead head) {
    RoomFeed feed = feeds.find(room);
    return feed == null || (feed.position() >= head.seq() && feed.revs().delivered() >= head.rev());
  }
}
