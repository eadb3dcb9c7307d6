package io.kodama.client.ws;

import java.io.IOException;

/** Indicates that the peer closed the connection with a close frame. */
public final class ClosedByPeerException extends IOException {

  private static final long serialVersionUID = 1L;

  private final int code;
  private final String reason;

  ClosedByPeerException(int code, String reason) {
    super("closed with " + code + (reason.isEmpty() ? "" : ": " + reason));
    this.code = code;
    this.reason = reason;
  }

  /** Returns the close code, or 1005 if the frame had none. */
  public int code() {
    return code;
  }

  public String reason() {
    return reason;
  }
}
