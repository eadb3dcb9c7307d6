package io.kodama.client;

import io.kodama.client.ConnectionState.Reason;
import java.time.Duration;

/** How a connection or connection attempt ended, which determines whether the client reconnects. */
sealed interface Ending {

  /**
   * The connection was lost or never opened. The client reconnects after a backoff.
   *
   * @param atLeast the minimum delay requested by the server
   * @param freshToken whether the server rejected the token
   */
  record Lost(int closeCode, String cause, Duration atLeast, boolean freshToken)
      implements Ending {}

  /** The server requested a reconnect after the given delay. */
  record Sent(int closeCode, Duration delay) implements Ending {}

  /** The client stops and does not reconnect. */
  record Over(Reason reason, String cause) implements Ending {}

  static Ending lost(String cause) {
    return new Lost(CloseCode.ABNORMAL, cause, Duration.ZERO, false);
  }

  /** Maps a close code to its outcome. */
  static Ending closed(int code, String reason) {
    String cause = reason.isEmpty() ? "closed with " + code : reason;
    return switch (code) {
      case CloseCode.REPLACED -> new Over(Reason.REPLACED, cause);
      case CloseCode.UNAUTHENTICATED -> new Lost(code, cause, Duration.ZERO, true);
      default -> new Lost(code, cause, Duration.ZERO, false);
    };
  }
}
