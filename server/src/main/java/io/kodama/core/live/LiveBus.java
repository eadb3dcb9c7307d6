package io.kodama.core.live;

import io.kodama.model.RoomId;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Events between the servers that have somebody watching, and what rooms keep of them. No call
 * blocks; any thread.
 *
 * <p>Events of one publisher arrive in the order published. What is lost on the way is not told
 * again, but for what is kept: after a possible loss each room's {@link Receiver#onState} says anew
 * how it stands.
 */
public interface LiveBus extends AutoCloseable {

  /** Called once, before any room is watched. */
  void open(Receiver receiver);

  /**
   * From now on this server hears the room's events, and first how it stands. Calls for one room
   * come one after the other.
   *
   * @param watchers connections here that watch it
   */
  void watch(RoomId room, int watchers);

  void unwatch(RoomId room);

  /** There is another number of connections here that watch the room. */
  void count(RoomId room, int watchers);

  /**
   * Hands events to every server that watches their rooms, and keeps what is to be kept. An
   * exceptional end means that they may be lost.
   */
  CompletionStage<Void> publish(List<LiveEvent> events);

  /** Leaves: no further call to the receiver. Idempotent. */
  @Override
  void close();

  /**
   * What a server hears; short calls that do not block. Calls about one room come one after the
   * other, and events after a state are newer than it.
   */
  interface Receiver {

    void onEvents(List<LiveEvent> events);

    /**
     * How a room stands.
     *
     * @param kept the oldest first
     * @param elsewhere connections to other servers that watch it
     */
    void onState(RoomId room, List<LiveEvent> kept, int elsewhere);

    void onWatchers(RoomId room, int elsewhere);
  }
}
