package io.kodama.platform.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Failures that need a proxy with scripted responses. {@link OutboundProxyIT} uses Squid. */
class ProxiedHttpClientIT {

  private final ServerSocket proxy;
  private final HttpClient client;

  ProxiedHttpClientIT() throws IOException {
    proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    client =
        new ProxiedHttpClient(
            HttpClient.newBuilder(),
            new OutboundProxy(
                URI.create("http://u:p@127.0.0.1:" + proxy.getLocalPort()),
                ProxyExceptions.parse(List.of())));
  }

  @AfterEach
  void close() throws IOException {
    client.shutdownNow();
    proxy.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"http", "https"})
  void shouldExplainRejectedCredentials(String scheme) throws IOException {
    var response = get(scheme, Duration.ofMinutes(1));
    try (Socket _ =
        respond("407 Denied\r\nProxy-Authenticate: Basic realm=x\r\nContent-Length: 0")) {
      assertThatThrownBy(response::join)
          .cause()
          .isInstanceOf(ProxyException.class)
          .hasMessageContaining("requires valid credentials");
    }
  }

  @Test
  void shouldExplainAStoppedProxy() throws IOException {
    proxy.close();

    assertThatThrownBy(get("https", Duration.ofMinutes(1))::join)
        .hasMessageContaining("is not reachable");
  }

  @Test
  void shouldTimeOutAStalledBody() throws IOException {
    var response = get("http", Duration.ofMillis(10));
    try (Socket _ = respond("200 OK\r\nContent-Length: 9");
        InputStream body = response.join()) {
      assertThatThrownBy(body::readAllBytes).isInstanceOf(HttpTimeoutException.class);
    }
  }

  @Test
  void shouldFailATruncatedBody() throws IOException {
    var response = get("http", Duration.ofMinutes(1));
    try (Socket connection = respond("200 OK\r\nContent-Length: 9");
        InputStream body = response.join()) {
      connection.shutdownOutput();
      assertThatThrownBy(body::readAllBytes).hasMessage("the response is incomplete");
    }
  }

  private CompletableFuture<InputStream> get(String scheme, Duration timeout) {
    HttpRequest request = HttpRequest.newBuilder(URI.create(scheme + "://origin.invalid/")).build();
    return client
        .sendAsync(request, _ -> new ResponseStream(timeout))
        .thenApply(response -> response.body());
  }

  private Socket respond(String head) throws IOException {
    Socket connection = proxy.accept();
    assertThat(connection.getInputStream().read()).isPositive();
    connection.getOutputStream().write(("HTTP/1.1 " + head + "\r\n\r\n").getBytes(UTF_8));
    return connection;
  }
}
