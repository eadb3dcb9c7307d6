package io.kodama.client.ws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kodama.client.raw.FrameStream;
import io.kodama.client.raw.RawFrame;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings("try") // the tests call close() explicitly, sometimes twice
class WebSocketIT {

  private static final WebSocket.Watcher NO_OP_WATCHER = new WebSocket.Watcher() {};

  // --- handshake

  @Test
  void shouldRequestSubprotocolUnderBasePath() throws IOException {
    try (ScriptedServer server = ScriptedServer.upgrading((request, in, out) -> in.read());
        WebSocket socket = socket(URI.create(server.uri("ws") + "/chat/"))) {
      socket.open();

      assertThat(server.request())
          .startsWith("GET /chat/ws HTTP/1.1")
          .contains(
              "Host: " + server.uri("ws").getAuthority(),
              "Upgrade: websocket",
              "Connection: Upgrade",
              "Sec-WebSocket-Version: 13",
              "Sec-WebSocket-Protocol: kodama.v1");
      assertThat(ScriptedServer.header(server.request(), "Sec-WebSocket-Key")).hasSize(24);
    }
  }

  @Test
  void shouldReportStatusOfRejectedUpgrade() throws IOException {
    Throwable failure =
        openFailure(
            "HTTP/1.1 503 Service Unavailable\r\nretry-after: 12\r\nContent-Length: 0\r\n\r\n");

    assertThat(failure)
        .isInstanceOfSatisfying(
            HandshakeException.class,
            e -> {
              assertThat(e.status()).isEqualTo(503);
              assertThat(e.retryAfter()).isEqualTo(Duration.ofSeconds(12));
            });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HTTP/1.1 101 Switching Protocols\r\nSec-WebSocket-Accept: AAAA\r\n\r\n",
        "HTTP/1.1 101 Switching Protocols\r\n\r\n",
        "HTTP/1.1 200 OK\r\nRetry-After: soon\r\n\r\n",
        "SSH-2.0-OpenSSH\r\n\r\n"
      })
  void shouldRejectInvalidHandshakeResponse(String response) throws IOException {
    assertThat(openFailure(response))
        .isInstanceOfSatisfying(HandshakeException.class, e -> assertThat(e.retryAfter()).isNull());
  }

  @Test
  void shouldRejectOtherSubprotocol() throws IOException {
    try (ScriptedServer server =
            new ScriptedServer(
                (request, in, out) ->
                    ScriptedServer.write(
                        out,
                        "HTTP/1.1 101 X\r\nSec-WebSocket-Protocol: chat.v9\r\nSec-WebSocket-Accept: "
                            + WebSocketHandshake.acceptKey(
                                ScriptedServer.header(request, "Sec-WebSocket-Key"))
                            + "\r\n\r\n"));
        WebSocket socket = socket(server.uri("http"))) {
      assertThatThrownBy(socket::open).hasMessageContaining("chat.v9");
    }
  }

  @Test
  void shouldRejectOversizedHandshakeResponse() throws IOException {
    assertThat(openFailure("HTTP/1.1 101 " + "x".repeat(20_000)))
        .isInstanceOf(HandshakeException.class);
  }

  @Test
  void shouldTimeOutUpgrade() throws IOException {
    try (ScriptedServer server = new ScriptedServer((request, in, out) -> in.read());
        WebSocket socket = socket(server.uri("http"), Duration.ofMillis(100), 1000)) {
      assertThatThrownBy(socket::open).isInstanceOf(SocketTimeoutException.class);
    }
  }

  @Test
  void shouldComputeAcceptKeyAsInRfc() {
    assertThat(WebSocketHandshake.acceptKey("dGhlIHNhbXBsZSBub25jZQ=="))
        .isEqualTo("s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");
  }

  // --- reading

  @Test
  void shouldReassembleFragmentsAroundControlFrames() throws IOException {
    AtomicInteger frames = new AtomicInteger();
    AtomicInteger pinged = new AtomicInteger();
    CompletableFuture<RawFrame> pong = new CompletableFuture<>();
    try (ScriptedServer server =
            ScriptedServer.upgrading(
                (request, in, out) -> {
                  byte[] text = "こだま".getBytes(StandardCharsets.UTF_8);
                  FrameStream.write(out, part(false, RawFrame.TEXT, text, 0, 4));
                  FrameStream.write(out, new RawFrame(true, RawFrame.PING, new byte[] {1}));
                  FrameStream.write(out, part(false, RawFrame.CONTINUATION, text, 4, 8));
                  FrameStream.write(out, new RawFrame(true, RawFrame.PONG, new byte[0]));
                  FrameStream.write(out, new RawFrame(true, RawFrame.PING, new byte[] {2}));
                  FrameStream.write(out, part(true, RawFrame.CONTINUATION, text, 8, 9));
                  FrameStream.write(out, RawFrame.text("x".repeat(70_000)));
                  pong.complete(FrameStream.read(in));
                  in.read();
                });
        WebSocket socket = socket(server.uri("http"))) {
      socket.open();
      WebSocket.Watcher watcher =
          new WebSocket.Watcher() {
            @Override
            public void heard() {
              frames.incrementAndGet();
            }

            @Override
            public void pinged() {
              pinged.incrementAndGet();
            }
          };

      assertThat(new String(socket.receive(watcher), StandardCharsets.UTF_8)).isEqualTo("こだま");
      assertThat(socket.receive(NO_OP_WATCHER)).hasSize(70_000);
      assertThat(frames).hasValue(6);
      assertThat(pinged).hasValue(2);
      assertThat(socket.answerPing()).isTrue();
      assertThat(socket.answerPing()).isFalse();
      socket.flush();
      assertThat(pong.orTimeout(60, TimeUnit.SECONDS).join().payload()).containsExactly(2);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1000, 4401, 4409, 1012})
  void shouldReportAndEchoCloseCode(int code) throws IOException {
    CompletableFuture<RawFrame> response = new CompletableFuture<>();
    try (ScriptedServer server =
            ScriptedServer.upgrading(
                (request, in, out) -> {
                  FrameStream.write(out, RawFrame.close(code, "because"));
                  response.complete(FrameStream.read(in));
                });
        WebSocket socket = socket(server.uri("http"))) {
      socket.open();

      assertThat(catchThrowable(() -> socket.receive(NO_OP_WATCHER)))
          .isInstanceOfSatisfying(
              ClosedByPeerException.class,
              e -> {
                assertThat(e.code()).isEqualTo(code);
                assertThat(e.reason()).isEqualTo("because");
              });
      assertThat(response.orTimeout(60, TimeUnit.SECONDS).join().closeCode()).isEqualTo(code);
    }
  }

  @Test
  void shouldRejectProtocolViolations() throws IOException {
    byte[] two = {1, 2};
    assertThat(readFailure(new RawFrame(true, RawFrame.BINARY, two)))
        .hasMessageContaining("opcode 2");
    assertThat(readFailure(new RawFrame(true, 5, two))).hasMessageContaining("opcode 5");
    assertThat(readFailure(new RawFrame(true, RawFrame.CONTINUATION, two))).isNotNull();
    assertThat(readFailure(new RawFrame(false, RawFrame.PING, two))).isNotNull();
    assertThat(readFailure(new RawFrame(true, RawFrame.PING, new byte[126]))).isNotNull();
    assertThat(readFailure(new RawFrame(false, RawFrame.TEXT, two), RawFrame.text("x")))
        .isNotNull();
    assertThat(readFailure(new RawFrame(true, 0x41, two))).isNotNull();
  }

  @Test
  void shouldRejectOversizedMessages() throws IOException {
    assertThat(readFailure(RawFrame.text("x".repeat(1001)))).hasMessageContaining("1001 bytes");
    assertThat(
            readFailure(
                new RawFrame(false, RawFrame.TEXT, new byte[600]),
                new RawFrame(true, RawFrame.CONTINUATION, new byte[600])))
        .hasMessageContaining("600 bytes");
  }

  @Test
  void shouldHonorReadTimeout() throws IOException {
    try (ScriptedServer server = ScriptedServer.upgrading((request, in, out) -> in.read());
        WebSocket socket = socket(server.uri("http"))) {
      socket.open();
      socket.readTimeout(Duration.ofMillis(50));

      assertThatThrownBy(() -> socket.receive(NO_OP_WATCHER))
          .isInstanceOf(SocketTimeoutException.class);
    }
  }

  // --- writing and closing

  @Test
  void shouldBufferMaskedFramesUntilFlush() throws IOException {
    CompletableFuture<byte[]> written = new CompletableFuture<>();
    try (ScriptedServer server =
            ScriptedServer.upgrading(
                (request, in, out) -> {
                  byte[] first = in.readNBytes(2);
                  written.complete(first);
                  in.transferTo(OutputStream.nullOutputStream());
                });
        WebSocket socket = socket(server.uri("http"))) {
      socket.open();
      socket.send("one".getBytes(StandardCharsets.UTF_8));
      socket.send("two".getBytes(StandardCharsets.UTF_8));
      assertThat(written).isNotDone();
      socket.flush();

      assertThat(written.orTimeout(60, TimeUnit.SECONDS).join())
          .containsExactly(0x80 | RawFrame.TEXT, 0x80 | 3);
    }
  }

  @Test
  void shouldKeepReadingWhileWriterIsBlocked() throws IOException, InterruptedException {
    CountDownLatch stuck = new CountDownLatch(1);
    CountDownLatch done = new CountDownLatch(1);
    try (ScriptedServer server =
            ScriptedServer.upgrading(
                (request, in, out) -> {
                  try {
                    assertThat(stuck.await(60, TimeUnit.SECONDS)).isTrue();
                    FrameStream.write(out, new RawFrame(true, RawFrame.PING, new byte[0]));
                    FrameStream.write(out, RawFrame.text("still heard"));
                    FrameStream.write(out, RawFrame.close(1012, ""));
                    done.await();
                  } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                  }
                });
        WebSocket socket = socket(server.uri("http"))) {
      socket.open();
      AtomicInteger sent = new AtomicInteger();
      Thread writer =
          Thread.ofVirtual()
              .start(
                  () -> {
                    byte[] text = new byte[64 * 1024];
                    try {
                      while (true) {
                        socket.send(text);
                        sent.incrementAndGet();
                      }
                    } catch (IOException e) {
                      stuck.countDown();
                    }
                  });
      int before;
      do {
        before = sent.get();
      } while (!writer.join(Duration.ofMillis(50)) && (before == 0 || before != sent.get()));
      stuck.countDown();

      assertThat(new String(socket.receive(NO_OP_WATCHER), StandardCharsets.UTF_8))
          .isEqualTo("still heard");
      assertThatThrownBy(() -> socket.receive(NO_OP_WATCHER))
          .isInstanceOf(ClosedByPeerException.class);
      socket.close();
      assertThat(writer.join(Duration.ofSeconds(60))).isTrue();
      done.countDown();
    }
  }

  @Test
  void shouldUnblockReaderOnClose() throws IOException, InterruptedException {
    try (ScriptedServer server = ScriptedServer.upgrading((request, in, out) -> in.read());
        WebSocket socket = socket(server.uri("http"))) {
      socket.open();
      CompletableFuture<Throwable> failure = new CompletableFuture<>();
      CountDownLatch waiting = new CountDownLatch(1);
      Thread.ofVirtual()
          .start(
              () ->
                  failure.complete(
                      catchThrowable(
                          () ->
                              socket.receive(
                                  new WebSocket.Watcher() {
                                    @Override
                                    public void waiting() {
                                      waiting.countDown();
                                    }
                                  }))));
      assertThat(waiting.await(60, TimeUnit.SECONDS)).isTrue();
      socket.close();
      socket.close();

      assertThat(failure.orTimeout(60, TimeUnit.SECONDS).join()).isInstanceOf(IOException.class);
      assertThatThrownBy(() -> socket(server.uri("http")).receive(NO_OP_WATCHER))
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  void shouldNotOpenAfterClose() throws IOException {
    try (ScriptedServer server = ScriptedServer.upgrading((request, in, out) -> in.read());
        WebSocket socket = socket(server.uri("http"))) {
      socket.close();
      assertThatThrownBy(socket::open).hasMessageContaining("closed");
    }
  }

  private static Throwable openFailure(String response) throws IOException {
    try (ScriptedServer server =
            new ScriptedServer((request, in, out) -> ScriptedServer.write(out, response));
        WebSocket socket = socket(server.uri("http"))) {
      return catchThrowable(socket::open);
    }
  }

  private static Throwable readFailure(RawFrame... frames) throws IOException {
    try (ScriptedServer server =
            ScriptedServer.upgrading(
                (request, in, out) -> {
                  for (RawFrame frame : frames) {
                    FrameStream.write(out, frame);
                  }
                  in.read();
                });
        WebSocket socket = socket(server.uri("http"), Duration.ofSeconds(60), 1000)) {
      socket.open();
      return catchThrowable(() -> socket.receive(NO_OP_WATCHER));
    }
  }

  private static RawFrame part(boolean fin, int opcode, byte[] bytes, int from, int to) {
    return new RawFrame(fin, opcode, Arrays.copyOfRange(bytes, from, to));
  }

  private static WebSocket socket(URI server) {
    return socket(server, Duration.ofSeconds(60), 100_000);
  }

  private static WebSocket socket(URI server, Duration timeout, int maxMessageBytes) {
    return new WebSocket(
        new Target(server, null, null, timeout, maxMessageBytes), new SecureRandom());
  }
}
