package io.kodama.core.gateway;

import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.gateway.ConnectionState.Identity;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.core.receipts.DeliveryReceipts;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.ReadMark;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.runtime.Reminder;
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
 * What members tell besides messages: that they type, which is only passed on; how far their device
 * has got, which spares them a notification; and how far they have read, which is stored first.
 * Read markers of all connections are stored together, one statement at a time; a marker that moves
 * again while it waits costs nothing more.
 */
final class Signals {

  private static final Logger LOG = LoggerFactory.getLogger(Signals.class);

  /** Most markers that wait to be stored; past it, busy. */
  private static final int MAX_WAITING = 50_000;

  private static final int MARKS_AT_ONCE = 1_000;
  private static final Duration RETRY = Duration.ofSeconds(1);

  private record Marker(RoomId roomId, UserId userId) {}

  private final Delivery delivery;
  private final RoomStore rooms;
  private final DeliveryReceipts receipts;
  private final Executor virtualThreads;
  private final Map<Marker, Long> waiting = new ConcurrentHashMap<>();
  private final AtomicBoolean storing = new AtomicBoolean();
  private final Reminder reminder = new Reminder();

  Signals(Delivery delivery, RoomStore rooms, DeliveryReceipts receipts, Executor virtualThreads) {
    this.delivery = delivery;
    this.rooms = rooms;
    this.receipts = receipts;
    this.virtualThreads = virtualThreads;
  }

  /** Event loop. */
  void typing(Connection connection, Identity identity, ClientFrame.Typing typing) {
    RoomId room = typing.roomId().orElse(null);
    if (room == null || !connection.isIn(room)) {
      connection.refuse(typing, ErrorCode.NOT_MEMBER, "not a member of this room", null);
      return;
    }
    tell(new RoomSignal.Typing(room, identity.userId(), typing.isTyping()));
  }

  /** Event loop. */
  void read(Connection connection, Identity identity, ClientFrame.Read read) {
    RoomId room = read.roomId().orElse(null);
    if (room == null || !connection.isIn(room)) {
      connection.refuse(read, ErrorCode.NOT_MEMBER, "not a member of this room", null);
    } else if (waiting.size() >= MAX_WAITING) {
      connection.refuse(read, ErrorCode.BUSY, "cannot store read markers now", RETRY);
    } else {
      waiting.merge(new Marker(room, identity.userId()), read.seq(), Math::max);
      storeSoon();
    }
  }

  /** Event loop. */
  void delivered(Connection connection, Identity identity, ClientFrame.Delivered delivered) {
    RoomId room = delivered.roomId().orElse(null);
    if (room == null || !connection.isIn(room)) {
      connection.refuse(delivered, ErrorCode.NOT_MEMBER, "not a member of this room", null);
      return;
    }
    receipts.delivered(room, identity.userId(), delivered.seq());
  }

  private void storeSoon() {
    if (storing.compareAndSet(false, true)) {
      virtualThreads.execute(this::store);
    }
  }

  /** Virtual thread, one at a time. */
  private void store() {
    Backoff backoff =
        new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5), RandomGenerator.getDefault());
    try {
      while (!waiting.isEmpty()) {
        List<ReadMark> marks = take();
        try {
          rooms
              .advanceReads(marks)
              .forEach(m -> tell(RoomSignal.read(m.roomId(), m.userId(), m.seq(), m.isNews())));
          backoff.reset();
          reminder.reset();
        } catch (StoreUnavailableException e) {
          marks.forEach(m -> waiting.merge(new Marker(m.roomId(), m.userId()), m.seq(), Math::max));
          if (reminder.isDue()) {
            LOG.warn("{} read markers wait for the store: {}", waiting.size(), e.toString());
          }
          Thread.sleep(backoff.next());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      storing.set(false);
    }
    if (!waiting.isEmpty() && !Thread.currentThread().isInterrupted()) {
      storeSoon(); // one came between the last look and the end
    }
  }

  private List<ReadMark> take() {
    List<ReadMark> marks = new ArrayList<>();
    for (Marker marker : waiting.keySet().stream().limit(MARKS_AT_ONCE).toList()) {
      Long seq = waiting.remove(marker);
      if (seq != null) {
        marks.add(new ReadMark(marker.roomId(), marker.userId(), seq));
      }
    }
    return marks;
  }

  /** A signal is of the moment: one that is lost is not missed. */
  private void tell(RoomSignal signal) {
    delivery
        .signal(signal)
        .exceptionally(
            failure -> {
              LOG.atDebug().setCause(failure).log("a signal was lost");
              return null;
            });
  }
}
