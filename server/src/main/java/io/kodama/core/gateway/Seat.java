package io.kodama.core.gateway;

import io.kodama.core.store.RoomHead;

/** A connection's subscription to a room. Confined to the connection's event loop. */
public final class Seat {

  private final Connection connection;
  private final RoomFeed feed;
  private final RoomHead told;
  private final long after;
  private int index;

  /**
   * @param told the room head at the time of subscription; the live stream starts after it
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

  /** Returns the newest {@code seq} reported to the client when it subscribed. */
  long after() {
    return after;
  }

  RoomHead told() {
    return told;
  }

  /** Returns the index in the room's subscription list. */
  int index() {
    return index;
  }

  void moveTo(int newIndex) {
    index = newIndex;
  }
}
