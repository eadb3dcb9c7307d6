package io.kodama.bench.live;

import io.netty.buffer.ByteBuf;

/** A protocol whose clients also publish live events. */
public interface PubSubProtocol extends ClientProtocol {

  /**
   * Writes the bytes that publish one event.
   *
   * @param room the room number
   */
  void encodePublish(int room, ByteBuf out);
}
