package io.kodama.core.gateway.rooms;

import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.ReadBatch;
import io.kodama.core.store.RoomStore.ReadMarker;
import io.kodama.core.store.RoomStore.RoomUser;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.runtime.LogThrottle;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the frames that a client sends while it reads a room: {@code focus}, read markers and
 * delivery receipts. A delivery receipt records how far a device has received, which suppresses a
 * notification. Read markers are stored before they are published.
 *
 * <p>The markers and {@code head} requests of all connections share one round trip to the database
 * per batch. Pending duplicates are coalesced. During a database outage, both wait.
 */
public final class ReadMarkerHandler {

  private static final Logger LOG = LoggerFactory.getLogger(ReadMarkerHandler.class);

  /**
   * Maximum number of pending read markers, and of pending heads. Further frames are rejected as
   * busy.
   */
  private static final int MAX_PENDING = 50_000;

  private static final int BATCH_SIZE = 1_000;

  /**
   * The time between two batches, because a commit costs about as much for one marker as for ten.
   * On a busy gateway, this wait is most of the time that opening a room takes.
   */
  private static final long BATCH_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(16);

  /** Lets the head and the marker of an opened room share a batch on a quiet gateway. */
  private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private final Delivery delivery;
  private final RoomStore rooms;
  private final DeliveryReceipts receipts;
  private final Executor batchThread;
  private final HeadSender heads;
  private final Set<HeadSender.Request> pendingHeads = ConcurrentHashMap.newKeySet();
  private final Map<RoomUser, Long> pending = new ConcurrentHashMap<>();
  private final AtomicBoolean storing = new AtomicBoolean();
  private final LogThrottle logThrottle = new LogThrottle();
  private volatile long nextBatchNanos = System.nanoTime();

  public ReadMarkerHandler(
      Delivery delivery,
      RoomStore rooms,
      DeliveryReceipts receipts,
      InstantSource clock,
      Executor batchThread) {
    this.delivery = delivery;
    this.rooms = rooms;
    this.receipts = receipts;
    this.batchThread = batchThread;
    this.heads = new HeadSender(rooms, clock);
  }

  /** Runs on the event loop. */
  public void focus(RoomConnection connection, ClientFrame.Focus focus) {
    if (connection.usesHead() && pendingHeads.size() >= MAX_PENDING) {
      connection.reject(
          focus, ErrorCode.BUSY, "Rooms cannot be opened right now. Try again later.", RETRY_AFTER);
    } else {
      connection.subscriptions().focus(focus.roomIds());
    }
  }

  /** Schedules a {@code head} frame. Runs on the event loop. */
  void requestHead(RoomSubscription subscription) {
    RoomUser member =
        new RoomUser(subscription.feed().roomId(), subscription.connection().userId());
    pendingHeads.add(new HeadSender.Request(subscription, member));
    scheduleStore();
  }

  /** Runs on the event loop. */
  public void read(RoomConnection connection, ClientFrame.Read read) {
    RoomId room = read.roomId().orElse(null);
    if (room == null || !connection.isMember(room)) {
      connection.reject(read, ErrorCode.NOT_MEMBER, "You are not a member of this room.", null);
    } else if (pending.size() >= MAX_PENDING) {
      connection.reject(
          read,
          ErrorCode.BUSY,
          "Read markers cannot be stored right now. Try again later.",
          RETRY_AFTER);
    } else {
      pending.merge(new RoomUser(room, connection.userId()), read.seq(), Math::max);
      scheduleStore();
    }
  }

  /** Runs on the event loop. */
  public void delivered(
      RoomConnection connection, DeviceId device, ClientFrame.Delivered delivered) {
    RoomId room = delivered.roomId().orElse(null);
    if (room == null || !connection.isMember(room)) {
      connection.reject(
          delivered, ErrorCode.NOT_MEMBER, "You are not a member of this room.", null);
      return;
    }
    receipts.delivered(room, connection.userId(), device, delivered.seq());
  }

  private void scheduleStore() {
    if (storing.compareAndSet(false, true)) {
      batchThread.execute(this::store);
    }
  }

  /** Runs on the batch thread until nothing is pending. */
  private void store() {
    Backoff backoff =
        new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5), RandomGenerator.getDefault());
    boolean wasFull = false;
    try {
      while (hasPending()) {
        try {
          if (!wasFull) {
            TimeUnit.NANOSECONDS.sleep(
                Math.max(MIN_PAUSE_NANOS, nextBatchNanos - System.nanoTime()));
          }
          wasFull = runBatch();
          nextBatchNanos = System.nanoTime() + BATCH_INTERVAL_NANOS;
          backoff.reset();
          logThrottle.reset();
        } catch (RuntimeException e) {
          if (logThrottle.isDue()) {
            LOG.atWarn()
                .setCause(e instanceof StoreUnavailableException ? null : e)
                .log(
                    "{} read markers and {} heads are waiting for the database: {}",
                    pending.size(),
                    pendingHeads.size(),
                    e.toString());
          }
          Thread.sleep(backoff.next());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      storing.set(false);
    }
    if (hasPending() && !Thread.currentThread().isInterrupted()) {
      scheduleStore(); // a frame arrived after the last check
    }
  }

  private boolean hasPending() {
    return !pending.isEmpty() || !pendingHeads.isEmpty();
  }

  /** Returns whether the batch was full. */
  private boolean runBatch() {
    List<ReadMarker> marks = drainMarkers();
    List<HeadSender.Request> requests = pendingHeads.stream().limit(BATCH_SIZE).toList();
    requests.forEach(pendingHeads::remove);
    try {
      ReadBatch batch =
          rooms.advanceAndFindStates(
              marks, requests.stream().map(HeadSender.Request::member).toList());
      delivery.publishActivity(
          batch.advanced().stream()
              .map(m -> RoomSignal.read(m.roomId(), m.userId(), m.seq(), m.shouldPublish()))
              .toList());
      heads.send(requests, batch.states());
    } catch (RuntimeException e) {
      pendingHeads.addAll(requests);
      if (e instanceof StoreUnavailableException) { // a rejected marker would fail again
        marks.forEach(m -> pending.merge(new RoomUser(m.roomId(), m.userId()), m.seq(), Math::max));
      }
      throw e;
    }
    return marks.size() == BATCH_SIZE || requests.size() == BATCH_SIZE;
  }

  private List<ReadMarker> drainMarkers() {
    List<ReadMarker> marks = new ArrayList<>();
    for (RoomUser marker : pending.keySet().stream().limit(BATCH_SIZE).toList()) {
      Long seq = pending.remove(marker);
      if (seq != null) {
        marks.add(new ReadMarker(marker.roomId(), marker.userId(), seq));
      }
    }
    return marks;
  }
}
