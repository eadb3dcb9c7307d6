package io.kodama.core.live;

import io.kodama.model.RoomId;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Distributes live events to the servers that have subscribers, and stores each room's retained
 * values. Thread-safe and non-blocking.
 *
 * <p>Events of one publisher arrive in order. Lost events are not redelivered, but after a possible
 * loss {@link Receiver#onState} delivers each room's retained values again, and the latest
 * per-connection values may be repeated.
 */
public interface LiveEventBus extends AutoCloseable {

  /** Must be called once, before the first subscription. */
  void open(Receiver receiver);

  /**
   * Subscribes this server to a room. It receives the room's current state first, then its events.
   * Calls for one room must not overlap.
   *
   * @param watchers the number of local subscribers
   */
  void watch(RoomId room, int watchers);

  void unwatch(RoomId room);

  /** Updates the number of local subscribers of a room. */
  void setSubscriberCount(RoomId room, int watchers);

  /**
   * Sends events to every server that subscribes to their rooms, and updates the retained values.
   * If the stage fails, the events may be lost.
   */
  CompletionStage<Void> publish(List<LiveEvent> events);

  /** Leaves the bus. The receiver is not called again. Idempotent. */
  @Override
  void close();

  /**
   * Callbacks for a subscribed server. They must be short and non-blocking. Calls for one room
   * never overlap, and events that follow a state are newer than it.
   */
  interface Receiver {

    void onEvents(List<LiveEvent> events);

    /**
     * Delivers the current state of a room.
     *
     * @param retained the retained values, oldest first
     * @param remoteSubscribers the number of subscribers on other servers
     */
    void onState(RoomId room, List<LiveEvent> retained, int remoteSubscribers);

    void onWatchers(RoomId room, int remoteSubscribers);
  }
}
