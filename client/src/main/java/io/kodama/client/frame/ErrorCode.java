package io.kodama.client.frame;

import java.util.Locale;

/** The code of an {@code error} frame. The wire form is the name in lower case. */
public enum ErrorCode {
  BAD_REQUEST(false),
  NOT_MEMBER(false),
  TOO_LARGE(false),
  RATE_LIMITED(true),
  BUSY(true),
  NOT_FOUND(false),
  NOT_ALLOWED(false),
  /** The server failed. The request may or may not have taken effect, and is safe to retry. */
  INTERNAL(true),
  /** A code unknown to this version. Treated as temporary, because a send is safe to retry. */
  UNKNOWN(true);

  private final boolean temporary;

  ErrorCode(boolean temporary) {
    this.temporary = temporary;
  }

  /** Returns whether the same request may succeed later. */
  public boolean temporary() {
    return temporary;
  }

  /** Returns the code for a wire value, or {@link #UNKNOWN} if it is not recognized. */
  public static ErrorCode of(String wire) {
    for (ErrorCode code : values()) {
      if (code.name().toLowerCase(Locale.ROOT).equals(wire)) {
        return code;
      }
    }
    return UNKNOWN;
  }
}
