package io.kodama.model;

/** Who may publish live events in a room. */
public enum EventPublishers {
  MEMBERS,
  /** The room's owner and admins. */
  ADMINS,
  /** Only the backend application. */
  BACKEND;

  /** Returns the default for a room type. */
  public static EventPublishers defaultFor(RoomType type) {
    return type == RoomType.CHANNEL ? ADMINS : MEMBERS;
  }
}
