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
  private final BodyGate gate = new BodyGate(channel.pipeline().context(last));

  private static HttpContent piece(int bytes) {
    return new DefaultHttpContent(Unpooled.wrappedBuffer(new byte[bytes]));
  }

  private List<Object> passed() {
    List<Object> all = new ArrayList<>();
    for (Object next = channel.readInbound(); next != null; next = channel.readInbound()) {
      all.add(next);
    }
    return all;
  }

  private boolean isRead() {
    return channel.config().isAutoRead();
  }

  @Test
  void shouldHoldBackWhatThereIsNoRoomFor() {
    HttpContent one = piece(10);
    HttpContent two = piece(10);
    HttpContent three = piece(10);
    channel.writeInbound(one, two, three);

    assertThat(passed()).isEmpty();
    assertThat(isRead()).isFalse();

    gate.open(15);
    assertThat(passed()).containsExactly(one, two);
    assertThat(isRead()).isFalse();

    gate.open(100);
    assertThat(passed()).containsExactly(three);
    assertThat(isRead()).isTrue();
  }

  @Test
  void shouldBeGoneBehindTheEndOfTheBody() {
    Object end = new DefaultLastHttpContent();
    Object next = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/");
    HttpContent body = piece(10);
    channel.writeInbound(body, end, next);

    gate.open(11);

    assertThat(passed()).containsExactly(body, end, next);
    assertThat(channel.pipeline().toMap()).containsValue(last).doesNotContainValue(gate);
    assertThat(isRead()).isTrue();
    gate.open(0);
    gate.leave();
    assertThat(isRead()).isTrue();
  }

  @Test
  void shouldGiveBytesToWhoeverTakesThemAndTellOthersOfTheEndOnly() {
    ByteBuf taken = Unpooled.buffer(15, 15);
    HttpContent one = piece(10);
    HttpContent two = piece(10);
    channel.writeInbound(one, two);

    gate.giveTo(
        bytes -> {
          while (bytes.hasRemaining() && taken.isWritable()) {
            taken.writeByte(bytes.get());
          }
        });
    assertThat(taken.isWritable()).isFalse();
    assertThat(one.refCnt()).isZero();
    assertThat(passed()).isEmpty();
    assertThat(isRead()).isFalse();

    taken.clear();
    gate.moveOn();
    assertThat(taken.readableBytes()).isEqualTo(5);
    assertThat(isRead()).isTrue();

    HttpContent end = new DefaultLastHttpContent(Unpooled.wrappedBuffer(new byte[11]));
    Object next = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/");
    channel.writeInbound(end, next);
    assertThat(taken.isWritable()).isFalse();
    assertThat(passed()).isEmpty();

    taken.clear();
    gate.moveOn();
    assertThat(taken.readableBytes()).isEqualTo(1);
    assertThat(passed()).containsExactly(end, next);
    assertThat(end.content().isReadable()).isFalse();
    assertThat(channel.pipeline().toMap()).doesNotContainValue(gate);
  }

  @Test
  void shouldLetEverythingPassWhenItLeaves() {
    HttpContent body = piece(10);
    channel.writeInbound(body);

    gate.leave();
    HttpContent more = piece(10);
    channel.writeInbound(more);

    assertThat(passed()).containsExactly(body, more);
    assertThat(isRead()).isTrue();
  }

  @Test
  void shouldKeepNothingOfAConnectionThatIsGone() {
    ByteBuf bytes = Unpooled.buffer().writeInt(1);
    channel.writeInbound(new DefaultHttpContent(bytes));

    channel.close();
    channel.runPendingTasks();

    assertThat(bytes.refCnt()).isZero();
  }
}
