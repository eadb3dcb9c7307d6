package io.kodama.core.gateway.polling;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import io.kodama.core.gateway.socket.TextChannel;
import io.kodama.core.gateway.socket.WebSocketFrames;
import io.kodama.core.protocol.CloseCode;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PollingSessionsTest {

  /** Provides an event loop with a manual clock. */
  private final EmbeddedChannel loop = new EmbeddedChannel();

  private final PollingSessions sessions = new PollingSessions("gateway.1", 1024);
  private final List<String> received = new ArrayList<>();
  private TextChannel channel;
  private String id;

  @BeforeEach
  void open() {
    loop.freezeTime();
    PollingResponse response =
        sessions.open(
            loop.eventLoop(),
            opened -> {
              channel = (TextChannel) opened;
              return new SimpleChannelInboundHandler<WebSocketFrame>() {
                @Override
                protected void channelRead0(ChannelHandlerContext context, WebSocketFrame frame) {
                  if (frame instanceof TextWebSocketFrame text) {
                    received.add(text.text());
                  } else if (frame.content().isReadable()) {
                    received.add("receipt " + frame.content().readLong());
                  }
                }
              };
            });
    id = text(response).substring("open ".length());
  }

  private static String text(PollingResponse response) {
    return new String(Objects.requireNonNull(response.next(response.length())), UTF_8);
  }

  private CompletableFuture<String> request(String command, String... frames) {
    return submit(command, frames).thenApply(PollingSessionsTest::text);
  }

  private CompletableFuture<PollingResponse> submit(String command, String... frames) {
    String body = command + " " + id + "\n" + String.join("\n", frames);
    var response = sessions.handle(body.getBytes(UTF_8)).orElseThrow();
    loop.runPendingTasks();
    return response.toCompletableFuture();
  }

  private void write(String text) {
    channel.writeText(text.getBytes(UTF_8));
    channel.flushText();
  }

  private void elapse(int seconds) {
    loop.advanceTimeBy(seconds, TimeUnit.SECONDS);
    loop.runPendingTasks();
  }

  @Test
  void shouldAcceptEachSendOnceAndInOrder() {
    assertThat(request("send 1", "a", "木")).isCompletedWithValue("sent 1");
    assertThat(request("send 1", "a", "木")).isCompletedWithValue("sent 1");
    assertThat(request("send 3", "d")).isCompletedWithValue("sent 1");
    assertThat(request("send 2", "c")).isCompletedWithValue("sent 2");
    assertThat(received).containsExactly("a", "木", "c");
  }

  @Test
  void shouldHoldOneSendWhileReadingIsPaused() {
    channel.config().setAutoRead(false);
    request("send 1", "a");
    assertThat(request("send 2", "b")).isCompletedWithValue("sent 1");
    assertThat(received).isEmpty();
    channel.config().setAutoRead(true);
    request("send 2", "b");
    assertThat(received).containsExactly("a", "b");
  }

  @Test
  void shouldRepeatFramesUntilTheyAreConfirmed() {
    var lost = request("wait 0");
    write("a");
    write("b");
    assertThat(lost).isCompletedWithValue("frames 1\na");
    assertThat(request("wait 0")).isCompletedWithValue("frames 2\na\nb");
    var current = request("wait 2");
    request("wait 0");
    request("wait 9");
    write("c");
    assertThat(current).isCompletedWithValue("frames 3\nc");
  }

  @Test
  void shouldEndAWaitOnTimeoutPingOrReplacement() {
    List<Runnable> causes =
        List.of(
            () -> elapse(20),
            () -> channel.writeAndFlush(WebSocketFrames.ping(channel.alloc(), 0)),
            () -> request("read 0"));
    for (Runnable cause : causes) {
      var waiting = request("wait 0");
      assertThat(waiting).isNotDone();
      cause.run();
      assertThat(waiting).isCompletedWithValue("frames 0");
    }
  }

  @Test
  void shouldBeUnwritableUntilTheClientCatchesUp() {
    String large = "x".repeat(PollingSession.WINDOW_BYTES);
    write(large);
    assertThat(channel.isWritable()).isFalse();
    assertThat(request("wait 0")).isCompletedWithValue("frames 1\n" + large);
    assertThat(channel.isWritable()).isFalse();
    request("wait 1");
    assertThat(channel.isWritable()).isTrue();
  }

  @Test
  void shouldDeliverTheLastFramesAndTheCloseCodeAndThenForgetTheSession() {
    write("a");
    channel
        .writeAndFlush(WebSocketFrames.close(channel.alloc(), CloseCode.RESTARTING))
        .addListener(ChannelFutureListener.CLOSE);
    assertThat(request("wait 0")).isCompletedWithValue("frames 1\na");
    assertThat(request("wait 1").join()).startsWith("closed 1012 ");
    assertThat(request("wait 1").join()).startsWith("closed 1012 ");
    elapse(10);
    assertThat(request("wait 1")).isCompletedWithValue(PollingSession.GONE);
  }

  @Test
  void shouldKeepTheCloseCodeOfAnEvictedSession() {
    write("a");
    channel.writeAndFlush(WebSocketFrames.close(channel.alloc(), CloseCode.TOO_SLOW));
    channel.close();
    assertThat(request("wait 0").join()).startsWith("closed 4429 ");
  }

  @Test
  void shouldCopyAFrameOnlyWhenItsPieceIsWritten() {
    byte[] shared = "a".getBytes(UTF_8);
    channel.writeText(shared);
    PollingResponse response = submit("read 0").join();
    shared[0] = 'b';
    assertThat(text(response)).isEqualTo("frames 1\nb");
  }

  @Test
  void shouldKeepNoConfirmedFrameForAnUnreadResponse() {
    write("a");
    PollingResponse repeated = submit("read 0").join();
    PollingResponse unread = submit("read 0").join();
    write("b");
    request("read 0");
    assertThat(text(repeated)).isEqualTo("frames 1\na");
    request("read 1");
    assertThat(unread.next(1)).isNull();
  }

  @Test
  void shouldSplitAResponseAtAnyByte() {
    List.of("ab", "木", "c").forEach(this::write);
    for (int size = 1; size < 20; size++) {
      PollingResponse response = submit("read 0").join();
      ByteArrayOutputStream body = new ByteArrayOutputStream();
      while (response.hasRemaining()) {
        byte[] piece = Objects.requireNonNull(response.next(size));
        assertThat(piece).hasSizeBetween(1, size);
        body.writeBytes(piece);
      }
      assertThat(body.toString(UTF_8)).isEqualTo("frames 3\nab\n木\nc");
    }
  }

  @Test
  void shouldReturnAReceiptAfterTheConfirmationAndAfterHeldInput() {
    channel.write(WebSocketFrames.ping(channel.alloc(), 7));
    write("error");
    channel.flush();
    request("read 0");
    channel.config().setAutoRead(false);
    request("send 1", "in transit");
    request("read 1");
    channel.config().setAutoRead(true);
    request("read 1");
    assertThat(received).containsExactly("in transit", "receipt 7");
  }

  @Test
  void shouldParseAnyBodyWithinItsLimits() {
    List<String> tokens = List.of("\n", "\n".repeat(60), " ", "9".repeat(19), "send 1 " + id, "木");
    Fuzz.forEachSeed(
        random ->
            PollingRequest.parse(Fuzz.randomText(random, tokens, 8).getBytes(UTF_8))
                .ifPresent(
                    request ->
                        assertThat(request.frames())
                            .hasSizeLessThanOrEqualTo(PollingRequest.MAX_FRAMES)
                            .noneMatch(frame -> new String(frame, UTF_8).contains("\n"))));
  }
}
