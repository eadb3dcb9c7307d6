package io.kodama.platform.rabbit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.platform.runtime.HostResolver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RabbitConnectorTest {

  /** Otherwise a worker would block for as long as the DNS lookup of a removed node takes. */
  @Test
  void shouldSkipNodeWhoseDnsLookupHangs() throws Exception {
    CountDownLatch released = new CountDownLatch(1);
    HostResolver lookup =
        new HostResolver(
            host -> host.equals("here") ? loopback() : hangingLookup(released),
            Duration.ofMillis(20));
    AtomicInteger connections = new AtomicInteger();
    try (ServerSocket node = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      Thread.ofVirtual().start(() -> acceptAndClose(node, connections));
      String url = "amqp://user:password@%s:" + node.getLocalPort();
      List<String> urls = List.of(url.formatted("gone"), url.formatted("here"));

      // On a busy machine the lookup of "here" can time out too.
      await()
          .until(
              () -> {
                assertThatThrownBy(
                        () -> new RabbitConnector(urls, "test", lookup).connect("testing"))
                    .isInstanceOf(IOException.class)
                    .hasMessageStartingWith("here:")
                    .satisfies(
                        e ->
                            assertThat(e.getSuppressed())
                                .anySatisfy(
                                    other -> assertThat(other).hasMessageStartingWith("gone:")));
                return connections.get() > 0;
              });
      assertThat(connections).hasValue(1);
    } finally {
      released.countDown();
    }
  }

  private static InetAddress[] loopback() {
    return new InetAddress[] {InetAddress.getLoopbackAddress()};
  }

  private static InetAddress[] hangingLookup(CountDownLatch released) throws UnknownHostException {
    try {
      released.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new UnknownHostException("gone");
  }

  private static void acceptAndClose(ServerSocket node, AtomicInteger connections) {
    try {
      while (true) {
        try (Socket _ = node.accept()) {
          connections.incrementAndGet();
        }
      }
    } catch (IOException e) {
      // The server socket was closed.
    }
  }
}
