package io.kodama.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BodyGateTest {

  private final ChannelInboundHandlerAdapter last = new ChannelInboundHandlerAdapter();
  private final EmbeddedChannel channel = new EmbeddedChannel(last);
  private final RequestBodyGate gate = new RequestBodyGate(channel.pipeline().context(last));

  private static HttpContent chunk(int bytes) {
    return new DefaultHttpContent(Unpooled.wrappedBuffer(new byte[bytes]));
  }

  private List<Object> forwarded() {
    List<Object> all = new ArrayList<>();
    for (Object next = channel.readInbound(); next != null; next = channel.readInbound()) {
      all.add(next);
    }
    return all;
  }

  private boolean isAutoRead() {
    return channel.config().isAutoRead();
  }

  @Test
  void shouldHoldBackContentBeyondCapacity() {
    HttpContent one = chunk(10);
    HttpContent two = chunk(10);
    HttpContent three = chunk(10);
    channel.writeInbound(one, two, three);

    assertThat(forwarded()).isEmpty();
    assertThat(isAutoRead()).isFalse();

    gate.open(15);
    assertThat(forwarded()).containsExactly(one, two);
    assertThat(isAutoRead()).isFalse();

    gate.open(100);
    assertThat(forwarded()).containsExactly(three);
    assertThat(isAutoRead()).isTrue();
  }

  @Test
  void shouldRemoveItselfAfterEndOfBody() {
    Object end = new DefaultLastHttpContent();
    Object next = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/");
    HttpContent body = chunk(10);
    channel.writeInbound(body, end, next);

    gate.open(11);

    assertThat(forwarded()).containsExactly(body, end, next);
    assertThat(channel.pipeline().toMap()).containsValue(last).doesNotContainValue(gate);
    assertThat(isAutoRead()).isTrue();
    gate.open(0);
    gate.remove();
    assertThat(isAutoRead()).isTrue();
  }

  @Test
  void shouldPassBytesToConsumerAndForwardOnlyEndOfBody() {
    ByteBuf taken = Unpooled.buffer(15, 15);
    HttpContent one = chunk(10);
    HttpContent two = chunk(10);
    channel.writeInbound(one, two);

    gate.divertTo(
        bytes -> {
          while (bytes.hasRemaining() && taken.isWritable()) {
            taken.writeByte(bytes.get());
          }
        });
    assertThat(taken.isWritable()).isFalse();
    assertThat(one.refCnt()).isZero();
    assertThat(forwarded()).isEmpty();
    assertThat(isAutoRead()).isFalse();

    taken.clear();
    gate.drain();
    assertThat(taken.readableBytes()).isEqualTo(5);
    assertThat(isAutoRead()).isTrue();

    HttpContent end = new DefaultLastHttpContent(Unpooled.wrappedBuffer(new byte[11]));
    Object next = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/");
    channel.writeInbound(end, next);
    assertThat(taken.isWritable()).isFalse();
    assertThat(forwarded()).isEmpty();

    taken.clear();
    gate.drain();
    assertThat(taken.readableBytes()).isEqualTo(1);
    assertThat(forwarded()).containsExactly(end, next);
    assertThat(end.content().isReadable()).isFalse();
    assertThat(channel.pipeline().toMap()).doesNotContainValue(gate);
  }

  @Test
  void shouldForwardEverythingAfterRemoval() {
    HttpContent body = chunk(10);
    channel.writeInbound(body);

    gate.remove();
    HttpContent more = chunk(10);
    channel.writeInbound(more);

    assertThat(forwarded()).containsExactly(body, more);
    assertThat(isAutoRead()).isTrue();
  }

  @Test
  void shouldReleaseBuffersWhenConnectionCloses() {
    ByteBuf bytes = Unpooled.buffer().writeInt(1);
    channel.writeInbound(new DefaultHttpContent(bytes));

    channel.close();
    channel.runPendingTasks();

    assertThat(bytes.refCnt()).isZero();
  }
}
