package io.kodama.model;

/** What somebody wants to be notified of; the wire form is the name in lower case. */
public enum Notify {
  ALL,
  /** Direct messages, and messages that name the user as {@code @username}. */
  MENTIONS,
  NONE
}
