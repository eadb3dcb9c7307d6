package io.kodama.core.gateway;

import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.core.gateway.ConnectionState.Identity;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.ReadMarker;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.runtime.LogThrottle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles read markers and delivery receipts. A delivery receipt records how far a device has
 * received, which suppresses a notification. Read markers are stored before they are published. The
 * markers of all connections are stored in batches, one statement at a time, and updates to a
 * pending marker are coalesced.
 */
final class ReadMarkerHandler {

  private static final Logger LOG = LoggerFactory.getLogger(ReadMarkerHandler.class);

  /** Maximum number of pending read markers. Further markers are rejected as busy. */
  private static final int MAX_PENDING = 50_000;

  private static final int BATCH_SIZE = 1_000;

  /**
   * The time for the next batch to fill. A commit costs about as much for one marker as for ten.
   */
  private static final Duration BATCH_PAUSE = Duration.ofMillis(15);

  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private record Marker(RoomId roomId, UserId userId) {}

  private final Delivery delivery;
  private final RoomStore rooms;
  private final DeliveryReceipts receipts;
  private final Executor virtualThreads;
  private final Map<Marker, Long> pending = new ConcurrentHashMap<>();
  private final AtomicBoolean storing = new AtomicBoolean();
  private final LogThrottle logThrottle = new LogThrottle();

  ReadMarkerHandler(
      Delivery delivery, RoomStore rooms, DeliveryReceipts receipts, Executor virtualThreads) {
    this.delivery = delivery;
    this.rooms = rooms;
    this.receipts = receipts;
    this.virtualThreads = virtualThreads;
  }

  /** Runs on the event loop. */
  void read(GatewayConnection connection, Identity identity, ClientFrame.Read read) {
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
      pending.merge(new Marker(room, identity.userId()), read.seq(), Math::max);
      scheduleStore();
    }
  }

  /** Runs on the event loop. */
  void delivered(GatewayConnection connection, Identity identity, ClientFrame.Delivered delivered) {
    RoomId room = delivered.roomId().orElse(null);
    if (room == null || !connection.isMember(room)) {
      connection.reject(
          delivered, ErrorCode.NOT_MEMBER, "You are not a member of this room.", null);
      return;
    }
    receipts.delivered(room, identity.userId(), identity.receiptDevice(), delivered.seq());
  }

  private void scheduleStore() {
    if (storing.compareAndSet(false, true)) {
      virtualThreads.execute(this::store);
    }
  }

  /** Runs on a virtual thread, at most one at a time. */
  private void store() {
    Backoff backoff =
        new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5), RandomGenerator.getDefault());
    try {
      while (!pending.isEmpty()) {
        List<ReadMarker> marks = drainBatch();
        try {
          rooms
              .advanceReadMarkers(marks)
              .forEach(
                  m ->
                      publish(RoomSignal.read(m.roomId(), m.userId(), m.seq(), m.shouldPublish())));
          backoff.reset();
          logThrottle.reset();
          if (marks.size() < BATCH_SIZE) {
            Thread.sleep(BATCH_PAUSE);
          }
        } catch (StoreUnavailableException e) {
          marks.forEach(m -> pending.merge(new Marker(m.roomId(), m.userId()), m.seq(), Math::max));
          if (logThrottle.isDue()) {
            LOG.warn(
                "{} read markers are waiting for the database: {}", pending.size(), e.toString());
          }
          Thread.sleep(backoff.next());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      storing.set(false);
    }
    if (!pending.isEmpty() && !Thread.currentThread().isInterrupted()) {
      scheduleStore(); // a marker arrived after the last check
    }
  }

  private List<ReadMarker> drainBatch() {
    List<ReadMarker> marks = new ArrayList<>();
    for (Marker marker : pending.keySet().stream().limit(BATCH_SIZE).toList()) {
      Long seq = pending.remove(marker);
      if (seq != null) {
        marks.add(new ReadMarker(marker.roomId(), marker.userId(), seq));
      }
    }
    return marks;
  }

  /** Publishes a signal, best effort. Signals are ephemeral, so losing one is harmless. */
  private void publish(RoomSignal signal) {
    delivery
        .publishSignal(signal)
        .exceptionally(
            failure -> {
              LOG.atDebug().setCause(failure).log("Failed to publish a signal");
              return null;
            });
  }
}
