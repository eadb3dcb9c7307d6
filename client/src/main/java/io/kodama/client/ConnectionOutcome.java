package io.kodama.client;

import io.kodama.client.ConnectionState.Reason;
import java.time.Duration;

/** How a connection or connection attempt ended, which determines whether the client reconnects. */
sealed interface ConnectionOutcome {

  /**
   * The connection was lost or never opened. The client reconnects after a backoff.
   *
   * @param minDelay the minimum delay requested by the server
   * @param needsFreshToken whether the server rejected the token
   */
  record Lost(int closeCode, String cause, Duration minDelay, boolean needsFreshToken)
      implements ConnectionOutcome {}

  /** The server requested a reconnect after the given delay. */
  record ReconnectRequested(int closeCode, Duration delay) implements ConnectionOutcome {}

  /** The client stops and does not reconnect. */
  record Stopped(Reason reason, String cause) implements ConnectionOutcome {}

  static ConnectionOutcome lost(String cause) {
    return new Lost(CloseCode.ABNORMAL, cause, Duration.ZERO, false);
  }

  /** Maps a close code to its outcome. */
  static ConnectionOutcome fromCloseCode(int code, String reason) {
    String cause = reason.isEmpty() ? "closed with " + code : reason;
    return switch (code) {
      case CloseCode.REPLACED -> new Stopped(Reason.REPLACED, cause);
      case CloseCode.UNAUTHENTICATED -> new Lost(code, cause, Duration.ZERO, true);
      default -> new Lost(code, cause, Duration.ZERO, false);
    };
  }
}
