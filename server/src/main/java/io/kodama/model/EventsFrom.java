package io.kodama.model;

/** Who publishes live events in a room. */
public enum EventsFrom {
  MEMBERS,
  /** Its owner and admins. */
  ADMINS,
  /** The application behind the server, and nobody else. */
  BACKEND;

  /** Where nobody has chosen. */
  public static EventsFrom usual(RoomType type) {
    return type == RoomType.CHANNEL ? ADMINS : MEMBERS;
  }
}
