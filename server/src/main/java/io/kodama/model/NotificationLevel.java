package io.kodama.model;

/** A user's notification level. The wire form is the name in lower case. */
public enum NotificationLevel {
  ALL,
  /** Direct messages, and messages that mention the user as {@code @username}. */
  MENTIONS,
  NONE
}
