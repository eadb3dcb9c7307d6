package io.kodama.client;

import io.kodama.client.frame.ClientFrame;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the rooms that the application shows, and sends them on each connection whose server
 * accepted the feature. Not thread-safe: guarded by {@link OutboundLock}.
 */
final class RoomFocus {

  /** The name of the feature in {@code hello} and {@code welcome}. */
  static final String FEATURE = "focus";

  static final int MAX_ROOMS = 10;

  private List<String> roomIds = List.of();
  private boolean accepted;
  private boolean unsent;

  /** Whether this connection has sent a list, which the server may have rejected. */
  private boolean everSent;

  private @Nullable Long retryAt;

  void set(List<String> newRoomIds) {
    unsent |= !newRoomIds.equals(roomIds);
    roomIds = newRoomIds;
  }

  /**
   * @param features the features that the server accepted
   */
  void onConnected(List<String> features) {
    accepted = features.contains(FEATURE);
    unsent = !roomIds.isEmpty(); // a connection starts with an empty list
    everSent = false;
    retryAt = null;
  }

  /** Schedules a resend, because the error does not identify the frame that the server dropped. */
  void onThrottled(long newRetryAt) {
    if (everSent) {
      unsent = true;
      retryAt = newRetryAt;
    }
  }

  /** Returns the next frame to send, or null if none is due. */
  @Nullable ClientFrame next(long now) {
    if (!accepted || !unsent || (retryAt != null && retryAt - now > 0)) {
      return null;
    }
    unsent = false;
    everSent = true;
    retryAt = null;
    return new ClientFrame.Focus(roomIds);
  }

  /** Returns the time of the scheduled resend, or {@link Outbox#NEVER}. */
  long deadline() {
    return retryAt == null ? Outbox.NEVER : retryAt;
  }
}
