package io.kodama.client;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.FrameCodec;

/** An outbound frame that is encoded lazily, when it is written. */
@FunctionalInterface
interface Saying {

  byte[] utf8(FrameCodec codec);

  static Saying of(ClientFrame frame) {
    return codec -> codec.encodeUtf8(frame);
  }
}
