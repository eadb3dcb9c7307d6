package io.kodama.model;

/** The reason why a draft was rejected after it had left the gateway. */
public enum DraftRejection {
  /**
   * The sender was not a member of the room, or the room did not exist, when the draft was
   * accepted.
   */
  NOT_MEMBER,
  /**
   * The database cannot store it. It was dead-lettered with the reason for an operator to inspect.
   */
  UNSTORABLE
}
