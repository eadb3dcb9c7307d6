package io.kodama.core.gateway;

import io.netty.channel.Channel;

/**
 * Stops reading from a client that has too many unacknowledged messages or too much unread output.
 * Its further frames wait in its own socket, in order, at no cost to other clients. Used only on
 * the connection's event loop.
 */
final class Backpressure {

  /** Enough for any client that occasionally waits for acks. */
  private static final int MOST_UNANSWERED = 256;

  private static final int MOST_UNREAD_BYTES = 256 * 1024;

  private final Channel channel;
  private boolean holding;

  Backpressure(Channel channel) {
    this.channel = channel;
  }

  /** Returns whether reading is paused. */
  boolean isHolding() {
    return holding;
  }

  /**
   * Pauses reading at the limits, and resumes it at half of them.
   *
   * @param unanswered the number of unacknowledged messages
   * @param unreadBytes the output that the client's socket has not accepted yet
   */
  void regulate(int unanswered, int unreadBytes) {
    boolean tooMuch =
        holding
            ? unanswered > MOST_UNANSWERED / 2 || unreadBytes > MOST_UNREAD_BYTES / 2
            : unanswered >= MOST_UNANSWERED || unreadBytes >= MOST_UNREAD_BYTES;
    if (tooMuch != holding) {
      holding = tooMuch;
      channel.config().setAutoRead(!tooMuch);
    }
  }
}
