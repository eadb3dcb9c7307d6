package io.kodama.bench.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import org.junit.jupiter.api.Test;

class KeepAliveHttpClientIT {

  /** Nginx closes a connection in this way after 1,000 requests. */
  @Test
  void shouldReconnectAfterConnectionClose() throws IOException {
    assertReadsTwice("close", 2);
  }

  @Test
  void shouldReadChunkedResponses() throws IOException {
    assertReadsTwice("keep-alive", 0);
  }

  /**
   * @param length the declared length of the body, or 0 for chunks
   */
  private static void assertReadsTwice(String connection, int length) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getResponseHeaders().set("Connection", connection);
            exchange.sendResponseHeaders(200, length);
            exchange.getResponseBody().write(7);
            exchange.getResponseBody().flush();
            exchange.getResponseBody().write(8);
          }
        });
    server.start();
    URI uri = URI.create("http://127.0.0.1:" + server.getAddress().getPort());

    try (KeepAliveHttpClient client = new KeepAliveHttpClient(uri, "token")) {
      assertThat(client.get("/first")).containsExactly(7, 8);
      assertThat(client.get("/second")).containsExactly(7, 8);
    } finally {
      server.stop(0);
    }
  }
}
