package io.kodama.platform.tls;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kodama.platform.config.AcmeConfig;
import io.kodama.platform.runtime.StartupException;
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
final class AcmeChallengeServer implements AutoCloseable {

  private static final String CHALLENGE_PATH = "/.well-known/acme-challenge/";

  private final Map<String, String> authorizations = new ConcurrentHashMap<>();
  private final HttpServer server;
  private final String httpsOrigin;

  AcmeChallengeServer(AcmeConfig config, int httpsPort) throws StartupException {
    httpsOrigin = "https://" + config.domain() + (httpsPort == 443 ? "" : ":" + httpsPort);
    try {
      server = HttpServer.create(new InetSocketAddress(config.port()), 0);
    } catch (IOException e) {
      throw new StartupException(
          "Cannot listen on port %d for ACME HTTP-01 challenges (%s). Free the port, or change http.acme-port."
              .formatted(config.port(), StartupException.rootMessage(e)),
          e);
    }
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::handle);
    server.start();
  }

  void addChallenge(String token, String authorization) {
    authorizations.put(token, authorization);
  }

  void removeChallenge(String token) {
    authorizations.remove(token);
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getRawPath();
      String response =
          path != null && path.startsWith(CHALLENGE_PATH)
              ? authorizations.get(path.substring(CHALLENGE_PATH.length()))
              : null;
      if (response == null) {
        redirect(exchange, exchange.getRequestURI().getRawQuery(), path);
        return;
      }
      byte[] bytes = response.getBytes(StandardCharsets.US_ASCII);
      exchange.sendResponseHeaders(200, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }

  private void redirect(HttpExchange exchange, @Nullable String query, @Nullable String path)
      throws IOException {
    exchange
        .getResponseHeaders()
        .set(
            "Location",
            httpsOrigin + (path == null ? "/" : path) + (query == null ? "" : "?" + query));
    exchange.sendResponseHeaders(308, -1);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
