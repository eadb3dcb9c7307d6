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
 * <p>Reports the newest message per room, for at most {@value #AT_ONCE} rooms per second. Receipts
 * are not retried; a lost one only causes an extra notification. Not thread-safe: guarded by {@link
 * Outbound}.
 */
final class Deliveries {

  private static final int AT_ONCE = 20;
  private static final int MAX_ROOMS = 1_000;
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final LinkedHashMap<String, Long> unsaid = new LinkedHashMap<>();
  private int said;
  private long pausedAt;
  private boolean paused;

  void delivered(String roomId, long seq) {
    unsaid.merge(roomId, seq, Math::max);
    if (unsaid.size() > MAX_ROOMS) {
      unsaid.pollFirstEntry();
    }
  }

  void disconnected() {
    unsaid.clear();
  }

  /** Returns the next frame to send, or null if none is due. */
  @Nullable ClientFrame next(long now) {
    if (unsaid.isEmpty() || isPaused(now)) {
      return null;
    }
    Map.Entry<String, Long> first = unsaid.pollFirstEntry();
    said++;
    if (unsaid.isEmpty() || said == AT_ONCE) {
      said = 0;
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
    return unsaid.isEmpty() ? Outbox.NEVER : paused ? pausedAt + PAUSE_NANOS : now;
  }
}
