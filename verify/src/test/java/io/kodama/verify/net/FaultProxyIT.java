package io.kodama.verify.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the fault-injecting proxy between a client and an echo server. */
@Tag("system")
class FaultProxyIT {

  private static final int TIMEOUT_MILLIS = 60_000;

  private final BlockingQueue<String> closeReasons = new LinkedBlockingQueue<>();
  private final List<Duration> delays = new CopyOnWriteArrayList<>();
  private ServerSocket echo;
  private FaultProxy proxy;

  @BeforeEach
  void open() throws IOException {
    echo = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    Thread.ofVirtual().start(this::serve);
    proxy = new FaultProxy(echo.getLocalPort(), nanos -> delays.add(Duration.ofNanos(nanos)));
  }

  @AfterEach
  void close() throws IOException {
    proxy.close();
    echo.close();
  }

  private void serve() {
    while (!echo.isClosed()) {
      try {
        Socket socket = echo.accept();
        Thread.ofVirtual().start(() -> serve(socket));
      } catch (IOException e) {
        return; // closed
      }
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      socket.getInputStream().transferTo(socket.getOutputStream());
      closeReasons.add("end of stream");
    } catch (IOException e) {
      closeReasons.add("reset");
    }
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), proxy.port());
    socket.setSoTimeout(TIMEOUT_MILLIS);
    return socket;
  }

  private static int exchange(Socket socket, int value) throws IOException {
    socket.getOutputStream().write(value);
    return socket.getInputStream().read();
  }

  @Test
  void shouldForwardTraffic() throws IOException {
    try (Socket socket = connect()) {
      assertThat(exchange(socket, 7)).isEqualTo(7);
    }
  }

  @Test
  void shouldCloseAndRejectConnectionsWhileCut() throws Exception {
    try (Socket socket = connect()) {
      assertThat(exchange(socket, 7)).isEqualTo(7);
      proxy.cut();
      assertThatThrownBy(
              () -> {
                if (socket.getInputStream().read() < 0) {
                  throw new IOException("ended");
                }
              })
          .isInstanceOf(IOException.class);
    }
    assertThat(closeReasons.poll(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)).isNotNull();
    await()
        .untilAsserted(
            () ->
                assertThatThrownBy(
                        () -> {
                          try (Socket refused = connect()) {
                            if (exchange(refused, 7) < 0) {
                              throw new IOException("ended");
                            }
                          }
                        })
                    .isInstanceOf(IOException.class));
    proxy.heal();
    try (Socket again = connect()) {
      assertThat(exchange(again, 7)).isEqualTo(7);
    }
  }

  @Test
  void shouldBufferTrafficWhileSilenced() throws Exception {
    try (Socket socket = connect()) {
      assertThat(exchange(socket, 1)).isEqualTo(1);
      proxy.blackhole();
      socket.getOutputStream().write(7);
      await().until(proxy::isHoldingBack);
      assertThat(socket.getInputStream().available()).isZero();
      assertThat(closeReasons).isEmpty();

      proxy.heal();
      assertThat(socket.getInputStream().read()).isEqualTo(7);
    }
  }

  @Test
  void shouldDelayEachChunk() throws IOException {
    try (Socket socket = connect()) {
      assertThat(exchange(socket, 1)).isEqualTo(1);
      proxy.delay(Duration.ofMillis(100));

      assertThat(exchange(socket, 7)).isEqualTo(7);
      assertThat(delays).containsExactly(Duration.ofMillis(100), Duration.ofMillis(100));
    }
  }

  @Test
  void shouldHalfCloseConnection() throws Exception {
    try (Socket socket = connect()) {
      assertThat(exchange(socket, 7)).isEqualTo(7);
      proxy.halfClose();
      assertThat(closeReasons.poll(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS))
          .isEqualTo("end of stream");
    }
  }
}
