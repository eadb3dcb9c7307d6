package io.kodama.model;

/** The type of a room. The wire form is the name in lower case. */
public enum RoomType {
  /** Exactly two fixed members, with one room per pair. */
  DIRECT,
  /** Private: the owner and admins add members. */
  GROUP,
  /** Public: listed, and any user may join. */
  CHANNEL
}
