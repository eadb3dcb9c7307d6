package io.kodama.core.gateway.socket;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import java.util.List;

/** Decodes a client's frames, and counts the memory of a message that has arrived only in part. */
public final class MeteredFrameDecoder extends WebSocket13FrameDecoder {

  private static final int FRAGMENT_OVERHEAD_BYTES = 128;

  /** The fragments that the aggregator holds. */
  private long fragmentBytes;

  public MeteredFrameDecoder(int maxFrameBytes) {
    super(
        WebSocketDecoderConfig.newBuilder()
            .maxFramePayloadLength(maxFrameBytes)
            .expectMaskedFrames(true)
            .allowExtensions(false)
            .closeOnProtocolViolation(false)
            .withUTF8Validator(false)
            .build());
  }

  long bufferedBytes() {
    return internalBuffer().capacity() + fragmentBytes;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
    long before = bufferedBytes();
    super.channelRead(context, message);
    long growth = bufferedBytes() - before;
    if (growth > 0) {
      context.fireUserEventTriggered(new InputBuffered(growth));
    }
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
      throws Exception {
    super.decode(context, in, out);
    if (out.isEmpty() || !(out.get(0) instanceof WebSocketFrame frame)) {
      return;
    }
    if (!frame.isFinalFragment()) {
      // A slice of one byte would keep its whole read buffer alive.
      byte[] copy = ByteBufUtil.getBytes(frame.content());
      out.set(0, frame.replace(Unpooled.wrappedBuffer(copy)));
      frame.release();
      fragmentBytes += copy.length + FRAGMENT_OVERHEAD_BYTES;
    } else if (frame instanceof ContinuationWebSocketFrame) {
      fragmentBytes = 0;
    }
  }
}
