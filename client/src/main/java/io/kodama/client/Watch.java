package io.kodama.client;

import io.kodama.client.frame.LiveEvent;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One listener's subscription to the live events of a room. Thread-safe. */
public final class Watch implements AutoCloseable {

  private final String roomId;
  private final LiveEventListener listener;
  private final Consumer<Watch> onClose;
  private volatile boolean closed;

  Watch(String roomId, LiveEventListener listener, Consumer<Watch> onClose) {
    this.roomId = roomId;
    this.listener = listener;
    this.onClose = onClose;
  }

  public String roomId() {
    return roomId;
  }

  void deliver(LiveEvent event) {
    if (!closed) {
      listener.onEvent(event);
    }
  }

  /**
   * @param name the event name, or null if the subscription was rejected
   */
  void deliverRejection(@Nullable String name, RefusedException reason) {
    if (!closed) {
      listener.onRefused(roomId, name, reason);
    }
  }

  /** Cancels this subscription without affecting other listeners of the room. Idempotent. */
  @Override
  public void close() {
    closed = true;
    onClose.accept(this);
  }
}
