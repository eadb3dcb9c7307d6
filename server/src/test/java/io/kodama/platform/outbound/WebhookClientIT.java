package io.kodama.platform.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.platform.config.IpNetwork;
import io.kodama.platform.outbound.WebhookClient.Result;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WebhookClientIT {

  private static final byte[] BODY = "{\"a\":1}".getBytes(StandardCharsets.UTF_8);

  @AutoClose private final TestWebhookReceiver receiver = new TestWebhookReceiver();
  private final AtomicInteger connections = new AtomicInteger();

  private Result post(Duration timeout) throws InterruptedException {
    return post(receiver.url("/"), timeout);
  }

  private static Result post(String url, Duration timeout) throws InterruptedException {
    EgressPolicy egressPolicy = new EgressPolicy(List.of(IpNetwork.parse("127.0.0.1")));
    try (var client =
        new WebhookClient(new BoundedHttpClient(timeout), egressPolicy, InstantSource.system())) {
      return client.post(url, StandardWebhook.newSecret(), "1", BODY);
    }
  }

  /** With an upgrade offer, uvicorn with httptools drops the body. */
  @Test
  void shouldOfferNoUpgradeWithoutTls() throws Exception {
    assertThat(post(Duration.ofSeconds(60))).isInstanceOf(Result.Accepted.class);
    try (BoundedHttpClient push = new BoundedHttpClient(Duration.ofSeconds(60))) {
      push.call(
          StandardWebhook.request(URI.create(receiver.url("/")), BODY, "2", Instant.now(), BODY));
    }

    assertThat(receiver.requests("/"))
        .hasSize(2)
        .allSatisfy(
            request -> {
              assertThat(request.headers().keySet()).doesNotContain("Upgrade", "Http2-settings");
              assertThat(request.body()).hasToString("{\"a\":1}");
            });
  }

  @Test
  void shouldStopReadingAnEndlessResponse() throws Exception {
    receiver.handle(
        "/",
        call -> {
          call.sendResponseHeaders(200, 0);
          while (true) {
            call.getResponseBody().write(new byte[8192]);
          }
        });

    assertThat(post(Duration.ofSeconds(60)))
        .isInstanceOfSatisfying(
            Result.Accepted.class, accepted -> assertThat(accepted.bodyError()).contains("65536"));
  }

  @Test
  void shouldTimeOutOnAResponseThatStalls() throws Exception {
    receiver.handle(
        "/",
        call -> {
          call.sendResponseHeaders(500, 0);
          call.getResponseBody().flush();
          receiver.awaitRelease();
        });

    assertThat(post(Duration.ofMillis(500))).isInstanceOf(Result.Failed.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "204 No Content\r\nContent-Length: 2\r\n\r\nok",
        "204 No Content\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n",
        "200 OK\r\nContent-Length: 100\r\n\r\nshort",
        "202 Accepted\r\nTransfer-Encoding: chunked\r\n\r\n\0\r\n"
      })
  void shouldAcceptAny2xxWithoutRepeatingTheRequest(String response) throws Exception {
    assertThat(postToRawServer("HTTP/1.1 " + response)).isInstanceOf(Result.Accepted.class);
    assertThat(connections).hasValue(1);
  }

  @Test
  void shouldGiveAStorableReasonForATlsAlert() throws Exception {
    assertThat(postToRawServer("\25\3\3\0\2\2P"))
        .isInstanceOfSatisfying(
            Result.Failed.class,
            failed ->
                assertThat(failed.reason()).contains("https://").doesNotContainPattern("\\p{Cc}"));
  }

  @Test
  void shouldExplainARefusedConnection() throws Exception {
    try (Socket notListening = new Socket()) {
      notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      String host = "127.0.0.1:" + notListening.getLocalPort();

      assertThat(post("http://" + host, Duration.ofSeconds(60)))
          .isInstanceOfSatisfying(
              Result.Failed.class,
              failed -> assertThat(failed.reason()).contains("the connection to " + host));
    }
  }

  private Result postToRawServer(String response) throws Exception {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor();
        ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      var _ =
          threads.submit(
              () -> {
                while (true) {
                  try (Socket socket = server.accept()) {
                    connections.incrementAndGet();
                    // The request ends with its JSON body.
                    new Scanner(socket.getInputStream(), StandardCharsets.UTF_8)
                        .findWithinHorizon("}", 0);
                    socket.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
                  }
                }
              });
      return post("http://127.0.0.1:" + server.getLocalPort(), Duration.ofSeconds(60));
    }
  }
}
