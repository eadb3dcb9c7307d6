package io.kodama.core.deliveryreceipts.redis;

import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.redis.RedisClients;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Publishes a gateway's receipts in batches, and keeps the latest batches for push processes that
 * have missed them. Thread-safe.
 */
final class ReceiptPublisher {

  /** Further receipts of one batch are dropped. */
  private static final int MAX_BATCH_SIZE = 100_000;

  /**
   * About 50,000 receipts. The replays of all gateways together must stay below the 32 MB that
   * Redis buffers for a subscriber by default.
   */
  private static final int MAX_REPLAY_BYTES = 512 << 10;

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Published(byte[] batch, long nanos) {}

  private final RedisClients redis;
  private final String channel;
  private final Deque<Published> recent = new ArrayDeque<>();
  private int recentBytes;
  private ReceiptBatch pending = new ReceiptBatch();

  ReceiptPublisher(RedisClients redis, String channel) {
    this.redis = redis;
    this.channel = channel;
  }

  synchronized void add(RoomId room, UserId user, long seq) {
    if (pending.size() < MAX_BATCH_SIZE) {
      pending.add(room, user, seq);
    }
  }

  void flush() {
    byte[] batch = takeBatch();
    if (batch.length > 0) {
      redis.send(commands -> commands.publish(channel, batch));
    }
  }

  private synchronized byte[] takeBatch() {
    byte[] batch = pending.pack();
    long now = redis.nanoTime();
    if (batch.length > 0) {
      pending = new ReceiptBatch();
      recent.add(new Published(batch, now));
      recentBytes += batch.length;
    }
    while (!recent.isEmpty()
        && (recentBytes > MAX_REPLAY_BYTES
            || now - recent.getFirst().nanos() > DeliveryReceipts.RETENTION.toNanos())) {
      recentBytes -= recent.removeFirst().batch().length;
    }
    return batch;
  }

  /** Returns the latest batches as one. */
  synchronized byte[] replay() {
    ByteBuffer all = ByteBuffer.allocate(recentBytes);
    recent.forEach(published -> all.put(published.batch()));
    return all.array();
  }
}
