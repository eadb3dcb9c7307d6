package io.kodama.core.delivery.redis;

import io.kodama.core.delivery.RoomSignal;
import io.kodama.platform.redis.RedisClients;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/**
 * Broadcasts a gateway's read and typing signals to the other gateways, about once per {@link
 * #tick}. After a tick without signals, the next ones are sent at once. A signal takes about 20
 * bytes, so Redis copies it to a gateway faster than it could look up whether that needs it.
 * Thread-safe and non-blocking.
 */
final class ActivityBatcher implements AutoCloseable {
  /** A batch of this size is sent before the next tick. */
  static final int MAX_SIGNALS = 1_000;

  private final long id = RandomGenerator.getDefault().nextLong();
  private final RedisHintPublisher publisher;
  private final List<RoomSignal> pending = new ArrayList<>();
  private boolean idle = true;

  ActivityBatcher(RedisClients redis) {
    publisher = new RedisHintPublisher(redis, id, _ -> {});
  }

  /** Returns whether an envelope is one of this gateway's own batches. */
  boolean isOwn(byte[] envelope) {
    return HintEnvelope.isFrom(envelope, id) || HintEnvelope.isFrom(envelope, ~id);
  }

  synchronized void add(List<RoomSignal> signals) {
    pending.addAll(signals);
    if (idle || pending.size() >= MAX_SIGNALS) {
      idle = false;
      flush();
    }
  }

  /**
   * Repeats a signal that has overtaken a pending read marker. The user's other devices would
   * otherwise show the room as read again.
   */
  synchronized void onMarkedUnread(RoomSignal.MarkedUnread unread) {
    if (pending.stream().anyMatch(signal -> isUndoneBy(signal, unread))) {
      pending.add(unread);
      flush();
    }
  }

  private static boolean isUndoneBy(RoomSignal signal, RoomSignal.MarkedUnread unread) {
    return signal.roomId().equals(unread.roomId())
        && switch (signal) {
          case RoomSignal.ReadMoved read -> read.userId().equals(unread.userId());
          case RoomSignal.ReadAgain read -> read.userId().equals(unread.userId());
          default -> false;
        };
  }

  synchronized void tick() {
    idle = pending.isEmpty();
    flush();
    publisher.tick(false);
  }

  private void flush() {
    if (!pending.isEmpty()) {
      WireWriter items = new WireWriter(32 * pending.size());
      pending.forEach(signal -> HintEncoder.signal(signal).writeTo(items));
      pending.clear();
      publisher.send(
          new OutgoingHint.Broadcast(new EncodedBytes(items), new CompletableFuture<>()));
    }
  }

  /** Sends the pending signals, best effort. */
  @Override
  public synchronized void close() {
    flush();
    publisher.close();
  }
}
