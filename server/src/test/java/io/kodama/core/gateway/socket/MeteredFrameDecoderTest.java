package io.kodama.core.gateway.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import org.junit.jupiter.api.Test;

class MeteredFrameDecoderTest {
  private final MeteredFrameDecoder decoder = new MeteredFrameDecoder(1024);
  private final EmbeddedChannel channel =
      new EmbeddedChannel(decoder, new WebSocketFrameAggregator(1024));

  /** Returns a frame of 100 bytes with a mask of zeros. */
  private static ByteBuf frame(int firstByte) {
    return Unpooled.buffer().writeByte(firstByte).writeByte(0x80 | 100).writeZero(4 + 100);
  }

  private void assertDelivered(int bytes) {
    TextWebSocketFrame text = channel.readInbound();
    assertThat(text.content().readableBytes()).isEqualTo(bytes);
    assertThat(decoder.bufferedBytes()).isZero();
    text.release();
  }

  @Test
  void shouldCountAnIncompleteFrame() {
    ByteBuf frame = frame(0x81);
    channel.writeInbound(frame.readBytes(90));
    assertThat(decoder.bufferedBytes()).isGreaterThanOrEqualTo(84);
    channel.writeInbound(frame);
    assertDelivered(100);
  }

  @Test
  void shouldCountFragmentsAndReleaseTheirReadBuffers() {
    ByteBuf first = frame(0x01);
    channel.writeInbound(first, frame(0x00));
    assertThat(decoder.bufferedBytes()).isGreaterThanOrEqualTo(200);
    assertThat(first.refCnt()).isZero();
    channel.writeInbound(frame(0x80));
    assertDelivered(300);
  }
}
