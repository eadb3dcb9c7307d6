package io.kodama.client;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.FrameCodec;

/** An outbound frame that is encoded lazily, when it is written. */
@FunctionalInterface
interface OutboundFrame {

  byte[] encode(FrameCodec codec);

  static OutboundFrame of(ClientFrame frame) {
    return codec -> codec.encodeUtf8(frame);
  }
}
