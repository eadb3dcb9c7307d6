package io.kodama.core.gateway.socket;

import io.netty.channel.Channel;

/**
 * A channel that takes the texts of frames without copying them, so that it shares them with other
 * channels. Control frames are encoded and written as for a socket. Call on its event loop.
 */
public interface TextChannel extends Channel {

  /** Buffers a text, which must not be modified, until {@link #flushText}. */
  void writeText(byte[] text);

  void flushText();

  /** Reports the input and output that the channel holds. */
  void measure(BufferMeter meter);
}
