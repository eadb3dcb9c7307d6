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
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(200, 1);
            exchange.getResponseBody().write(7);
          }
        });
    server.start();
    URI uri = URI.create("http://127.0.0.1:" + server.getAddress().getPort());

    try (KeepAliveHttpClient client = new KeepAliveHttpClient(uri, "token")) {
      assertThat(client.get("/first")).containsExactly(7);
      assertThat(client.get("/second")).containsExactly(7);
    } finally {
      server.stop(0);
    }
  }
}
