package io.kodama.core.gateway.socket;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.Utf8FrameValidator;

/**
 * Passes on unfragmented ASCII text after checking eight bytes at a time. Netty's validator, which
 * runs a state machine for each byte, checks all other frames.
 */
public final class FastUtf8Validator extends Utf8FrameValidator {

  private static final long HIGH_BITS = 0x8080808080808080L;

  public FastUtf8Validator() {
    super(false);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
    if (message instanceof TextWebSocketFrame text
        && text.isFinalFragment()
        && isAscii(text.content())) {
      context.fireChannelRead(message);
    } else {
      super.channelRead(context, message);
    }
  }

  private static boolean isAscii(ByteBuf text) {
    int end = text.writerIndex();
    int i = text.readerIndex();
    long bits = 0;
    for (; i + Long.BYTES <= end; i += Long.BYTES) {
      bits |= text.getLong(i);
    }
    for (; i < end; i++) {
      bits |= text.getByte(i);
    }
    return (bits & HIGH_BITS) == 0;
  }
}
