package io.kodama.core.gateway.socket;

import io.netty.channel.Channel;

/**
 * Stops reading from a client that has too many unacknowledged messages or too much unread output.
 * Its further frames wait in its own socket, in order, at no cost to other clients. Used only on
 * the connection's event loop.
 */
final class Backpressure {

  /**
   * In KiB. A short message counts as one, so this is enough for a client that awaits some acks.
   */
  private static final int MAX_UNACKNOWLEDGED = 256;

  private static final int MAX_UNREAD_BYTES = 256 * 1024;

  private final Channel channel;
  private boolean paused;

  Backpressure(Channel channel) {
    this.channel = channel;
  }

  /** Returns whether reading is paused. */
  boolean isPaused() {
    return paused;
  }

  /**
   * Pauses reading at the limits, and resumes it at half of them.
   *
   * @param unacknowledged the memory of the unacknowledged messages, in KiB
   * @param unreadBytes the output that the client's socket has not accepted yet
   */
  void update(int unacknowledged, int unreadBytes) {
    boolean overLimit =
        paused
            ? unacknowledged > MAX_UNACKNOWLEDGED / 2 || unreadBytes > MAX_UNREAD_BYTES / 2
            : unacknowledged >= MAX_UNACKNOWLEDGED || unreadBytes >= MAX_UNREAD_BYTES;
    if (overLimit != paused) {
      paused = overLimit;
      channel.config().setAutoRead(!overLimit);
    }
  }
}
