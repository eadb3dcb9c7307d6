package io.kodama.core.ingest.rabbit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.platform.runtime.HostLookup;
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

class BrokerTest {

  /** Otherwise a worker would block for as long as the DNS lookup of a removed node takes. */
  @Test
  void shouldNotWaitForANodeWhoseNameNobodyAnswersFor() throws Exception {
    CountDownLatch answer = new CountDownLatch(1);
    HostLookup lookup =
        new HostLookup(
            host -> host.equals("here") ? here() : silence(answer), Duration.ofMillis(20));
    AtomicInteger came = new AtomicInteger();
    try (ServerSocket node = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      Thread.ofVirtual().start(() -> turnAway(node, came));
      String url = "amqp://user:password@%s:" + node.getLocalPort();
      List<String> urls = List.of(url.formatted("gone"), url.formatted("here"));

      // On a busy machine the lookup of "here" can time out too.
      await()
          .until(
              () -> {
                assertThatThrownBy(() -> new Broker(urls, "test", lookup).connect("testing"))
                    .isInstanceOf(IOException.class)
                    .hasMessageStartingWith("here:")
                    .satisfies(
                        e ->
                            assertThat(e.getSuppressed())
                                .anySatisfy(
                                    other -> assertThat(other).hasMessageStartingWith("gone:")));
                return came.get() > 0;
              });
      assertThat(came).hasValue(1);
    } finally {
      answer.countDown();
    }
  }

  private static InetAddress[] here() {
    return new InetAddress[] {InetAddress.getLoopbackAddress()};
  }

  private static InetAddress[] silence(CountDownLatch answer) throws UnknownHostException {
    try {
      answer.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new UnknownHostException("gone");
  }

  private static void turnAway(ServerSocket node, AtomicInteger came) {
    try {
      while (true) {
        try (Socket _ = node.accept()) {
          came.incrementAndGet();
        }
      }
    } catch (IOException e) {
      // The server socket was closed.
    }
  }
}
