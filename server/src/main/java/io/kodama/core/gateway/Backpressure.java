package io.kodama.core.gateway;

import io.netty.channel.Channel;

/**
 * Stops reading from a client that has too much open: messages without an answer yet, or answers
 * that it does not take. What it sends then waits in its own socket, in order, and costs nobody
 * else anything. On the event loop of its connection only.
 */
final class Backpressure {

  /** Enough for any client that waits for answers now and then. */
  private static final int MOST_UNANSWERED = 256;

  private static final int MOST_UNREAD_BYTES = 256 * 1024;

  private final Channel channel;
  private boolean holding;

  Backpressure(Channel channel) {
    this.channel = channel;
  }

  /** Whether nothing is read from the client now. */
  boolean isHolding() {
    return holding;
  }

  /**
   * Looks at what is open, and stops reading, or goes on once half of it is done.
   *
   * @param unanswered messages without an answer
   * @param unreadBytes answers and messages that the client's socket does not take yet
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
