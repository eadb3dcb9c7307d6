package io.kodama.core.protocol;

import java.util.Locale;

/** The {@code code} values of an {@code error} frame. The wire form is the name in lower case. */
public enum ErrorCode {
  /** The frame violates the protocol. */
  BAD_REQUEST,
  /**
   * The user is not a member of the room, or the room does not exist. The two cases are
   * indistinguishable to the client.
   */
  NOT_MEMBER,
  /** The content exceeds the size limit. */
  TOO_LARGE,
  /** The rate limit is exceeded. {@code retry_after_ms} says when to retry. */
  RATE_LIMITED,
  /**
   * The server cannot accept the frame now. Retry with the same {@code client_id} after {@code
   * retry_after_ms}.
   */
  BUSY,
  NOT_FOUND,
  /** The user can see the room, but the action is not allowed. */
  NOT_ALLOWED,
  /**
   * The client's revision is ahead of the room's newest change, because a backup was restored. The
   * client must reload.
   */
  UNKNOWN_REV,
  /** A server error, which is logged. */
  INTERNAL;

  private final String wire = name().toLowerCase(Locale.ROOT);

  public String wire() {
    return wire;
  }
}
