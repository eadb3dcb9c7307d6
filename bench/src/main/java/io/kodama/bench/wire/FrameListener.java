package io.kodama.bench.wire;

import io.kodama.client.frame.ServerFrame;

/** Receives the events of one socket. All methods are called on that socket's event loop. */
public interface FrameListener {

  /** Called when the WebSocket upgrade succeeds. The listener should now send {@code hello}. */
  void onUpgraded(MinimalWebSocket socket);

  /**
   * Offers a frame to the listener before it is parsed.
   *
   * @param text the frame spans {@code from} to {@code to}; valid only during the call
   * @return true if the listener has handled the frame, so that no other method is called for it
   */
  default boolean onRawFrame(byte[] text, int from, int to) {
    return false;
  }

  /**
   * Called when a {@code send} is acked.
   *
   * @param message the message number, or a negative value if it is not from this run
   */
  void onAck(long message);

  /**
   * Called for a live message.
   *
   * @param text the frame bytes, valid only during the call; the room ID spans {@code roomFrom} to
   *     {@code roomTo}
   * @param message the message number, or a negative value if it is not from this run
   */
  void onMessage(byte[] text, int roomFrom, int roomTo, long seq, long message);

  /** Called for any other frame. */
  void onFrame(ServerFrame frame);

  /** Called once when the connection closes or cannot be established. */
  void onClosed(String reason);
}
