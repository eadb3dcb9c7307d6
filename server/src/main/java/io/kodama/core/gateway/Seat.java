package io.kodama.core.gateway;

import io.kodama.core.store.RoomHead;

/** A connection's place in a room. On the event loop of the connection only. */
public final class Seat {

  private final Connection connection;
  private final RoomFeed feed;
  private final RoomHead told;
  private final long after;
  private int index;

  /**
   * @param told where the room stood when the client took the seat; the live stream begins after it
   */
  Seat(Connection connection, RoomFeed feed, RoomHead told) {
    this.connection = connection;
    this.feed = feed;
    this.told = told;
    this.after = told.seq();
  }

  Connection connection() {
    return connection;
  }

  RoomFeed feed() {
    return feed;
  }

  /** The newest {@code seq} that the client was told of. */
  long after() {
    return after;
  }

  RoomHead told() {
    return told;
  }

  /** Where it stands in the list of its room. */
  int index() {
    return index;
  }

  void moveTo(int newIndex) {
    index = newIndex;
  }
}
