package io.kodama.core.protocol;

/** The codes with which the server closes a WebSocket. */
public enum CloseCode {
  /** The client closed the connection. */
  NORMAL(1000, "bye"),
  /** The client sent a non-text frame. */
  NOT_TEXT(1003, "text frames only"),
  PROTOCOL_ERROR(1002, "not a WebSocket frame"),
  INVALID_UTF8(1007, "text must be UTF-8"),
  FRAME_TOO_LARGE(1009, "frame too large"),
  /** A server error, which is logged. The client should reconnect. */
  INTERNAL_ERROR(1011, "internal error"),
  /** The server is shutting down. The client should reconnect, to it or to another node. */
  RESTARTING(1012, "server restarting"),
  /**
   * The user has too many devices, or the store is unavailable. The client should reconnect later.
   */
  TRY_AGAIN_LATER(1013, "try again later"),
  /**
   * No valid hello arrived in time, or the token has expired. The client should reconnect with a
   * new token.
   */
  NOT_AUTHENTICATED(4401, "not authenticated"),
  /** The connection was idle for too long. The client should reconnect. */
  NO_HEARTBEAT(4408, "no heartbeat"),
  /** A newer connection of the same device took over. The client must not reconnect. */
  REPLACED(4409, "replaced by a newer connection of this device"),
  /** The client reads too slowly. It should reconnect and sync. */
  TOO_SLOW(4429, "reading too slowly");

  private final int number;
  private final String reason;

  CloseCode(int number, String reason) {
    this.number = number;
    this.reason = reason;
  }

  public int number() {
    return number;
  }

  public String reason() {
    return reason;
  }
}
