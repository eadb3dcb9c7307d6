package io.kodama.core.gateway.socket;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import org.junit.jupiter.api.Test;

class FastUtf8ValidatorTest {

  @Test
  void shouldRejectInvalidByteAtEveryPosition() {
    for (int position = 0; position < 19; position++) {
      byte[] text = new byte[19];
      text[position] = (byte) 0x80;
      EmbeddedChannel channel = new EmbeddedChannel(new FastUtf8Validator());

      assertThatThrownBy(
              () -> channel.writeInbound(new TextWebSocketFrame(Unpooled.wrappedBuffer(text))))
          .as("position %d", position)
          .isInstanceOf(CorruptedWebSocketFrameException.class);
    }
  }
}
