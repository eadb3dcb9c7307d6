package io.kodama.core.store;

/** Whether a message mentions a member. */
public enum MentionStatus {
  NONE,
  /** The message is in the member's list of mentions, but is not an unread mention. */
  READ,
  UNREAD
}
