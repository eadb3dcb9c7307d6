package io.kodama.client;

import io.kodama.client.frame.LiveEvent;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One listener's subscription to the live events of a room. Thread-safe. */
public final class Watch implements AutoCloseable {

  private final String roomId;
  private final LiveEventListener listener;
  private final Consumer<Watch> end;
  private volatile boolean ended;

  Watch(String roomId, LiveEventListener listener, Consumer<Watch> end) {
    this.roomId = roomId;
    this.listener = listener;
    this.end = end;
  }

  public String roomId() {
    return roomId;
  }

  void tell(LiveEvent event) {
    if (!ended) {
      listener.onEvent(event);
    }
  }

  /**
   * @param name the event name, or null if the subscription was rejected
   */
  void refuse(@Nullable String name, RefusedException reason) {
    if (!ended) {
      listener.onRefused(roomId, name, reason);
    }
  }

  /** Cancels this subscription without affecting other listeners of the room. Idempotent. */
  @Override
  public void close() {
    ended = true;
    end.accept(this);
  }
}
