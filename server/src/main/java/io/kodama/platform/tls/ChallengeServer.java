package io.kodama.platform.tls;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kodama.platform.config.AcmeConfig;
import io.kodama.platform.runtime.StartFailure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Serves ACME HTTP-01 challenges on the plain HTTP port. Redirects all other requests to the HTTPS
 * port, because users often omit {@code https://}.
 */
final class ChallengeServer implements AutoCloseable {

  private static final String PLACE = "/.well-known/acme-challenge/";

  private final Map<String, String> answers = new ConcurrentHashMap<>();
  private final HttpServer server;
  private final String secure;

  ChallengeServer(AcmeConfig config, int httpsPort) throws StartFailure {
    secure = "https://" + config.domain() + (httpsPort == 443 ? "" : ":" + httpsPort);
    try {
      server = HttpServer.create(new InetSocketAddress(config.port()), 0);
    } catch (IOException e) {
      throw new StartFailure(
          "cannot listen on port %d, where the certificate's authority looks (%s)"
              .formatted(config.port(), StartFailure.root(e)),
          e);
    }
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::handle);
    server.start();
  }

  void answer(String token, String authorization) {
    answers.put(token, authorization);
  }

  void forget(String token) {
    answers.remove(token);
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getRawPath();
      String answer =
          path != null && path.startsWith(PLACE)
              ? answers.get(path.substring(PLACE.length()))
              : null;
      if (answer == null) {
        lead(exchange, exchange.getRequestURI().getRawQuery(), path);
        return;
      }
      byte[] bytes = answer.getBytes(StandardCharsets.US_ASCII);
      exchange.sendResponseHeaders(200, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }

  private void lead(HttpExchange exchange, @Nullable String query, @Nullable String path)
      throws IOException {
    exchange
        .getResponseHeaders()
        .set("Location", secure + (path == null ? "/" : path) + (query == null ? "" : "?" + query));
    exchange.sendResponseHeaders(308, -1);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
