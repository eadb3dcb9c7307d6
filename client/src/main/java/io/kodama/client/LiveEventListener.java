package io.kodama.client;

import io.kodama.client.frame.LiveEvent;
import org.jspecify.annotations.Nullable;

/**
 * Receives a room's live events. Called on the same thread as {@link KodamaListener}, whose {@code
 * onError} receives any exceptions.
 */
@FunctionalInterface
public interface LiveEventListener {

  void onEvent(LiveEvent event);

  /**
   * Called when the server rejects the subscription, or an event sent to the room.
   *
   * @param name the event name, or null if the subscription was rejected
   */
  default void onRefused(String roomId, @Nullable String name, RefusedException reason) {
    throw reason;
  }
}
