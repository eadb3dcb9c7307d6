package io.kodama.client;

import io.kodama.client.frame.ClientFrame;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Queues delivery receipts, which let the server skip notifications for messages that the
 * application has received.
 *
 * <p>Reports the newest message per room, for at most {@value #BATCH_SIZE} rooms per second.
 * Receipts are not retried; a lost one only causes an extra notification. Not thread-safe: guarded
 * by {@link OutboundLock}.
 */
final class DeliveryReceipts {

  private static final int BATCH_SIZE = 20;
  private static final int MAX_ROOMS = 1_000;
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final LinkedHashMap<String, Long> pending = new LinkedHashMap<>();
  private int sentInBatch;
  private long pausedAt;
  private boolean paused;

  void add(String roomId, long seq) {
    pending.merge(roomId, seq, Math::max);
    if (pending.size() > MAX_ROOMS) {
      pending.pollFirstEntry();
    }
  }

  void onDisconnected() {
    pending.clear();
  }

  /** Returns the next frame to send, or null if none is due. */
  @Nullable ClientFrame next(long now) {
    if (pending.isEmpty() || isPaused(now)) {
      return null;
    }
    Map.Entry<String, Long> first = pending.pollFirstEntry();
    sentInBatch++;
    if (pending.isEmpty() || sentInBatch == BATCH_SIZE) {
      sentInBatch = 0;
      paused = true;
      pausedAt = now;
    }
    return new ClientFrame.Delivered(first.getKey(), first.getValue());
  }

  private boolean isPaused(long now) {
    paused &= now - pausedAt < PAUSE_NANOS;
    return paused;
  }

  /** Returns the {@link System#nanoTime} at which the next frame is due. */
  long deadline(long now) {
    return pending.isEmpty() ? Outbox.NEVER : paused ? pausedAt + PAUSE_NANOS : now;
  }
}
