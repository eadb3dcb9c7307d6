package io.kodama.platform.http;

import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Closes connections that do not send complete request headers in time. A client that sends an
 * occasional header byte is never idle and could otherwise hold its connection forever (Slowloris).
 * Confined to one event loop.
 */
final class RequestHeaderTimeout {

  private final long timeoutNanos;

  /** The connections waiting for a request, with the time at which the wait began. */
  private final Map<HttpConnection, Long> waiting = new HashMap<>();

  RequestHeaderTimeout(Duration timeout) {
    this.timeoutNanos = timeout.toNanos();
  }

  /** Starts the timeout for a new connection. */
  void onConnect(HttpConnection connection) {
    connection.closeHandler(closed -> waiting.remove(connection));
    startTimeout(connection);
  }

  /** Stops the timeout because the request headers have arrived. It restarts after the response. */
  void onRequest(HttpServerRequest request) {
    HttpConnection connection = request.connection();
    waiting.remove(connection);
    request.response().endHandler(answered -> startTimeout(connection));
  }

  /** Stops the timeout permanently for a request that may upgrade its connection. */
  void onUpgradeRequest(HttpServerRequest request) {
    waiting.remove(request.connection());
    request.response().putHeader("Connection", "close");
  }

  /** Closes the connections that have timed out. Called periodically. */
  void closeExpired() {
    long now = System.nanoTime();
    List<HttpConnection> expired = new ArrayList<>();
    waiting.forEach(
        (connection, since) -> {
          if (now - since > timeoutNanos) {
            expired.add(connection);
          }
        });
    for (HttpConnection connection : expired) {
      waiting.remove(connection);
      connection.close();
    }
  }

  private void startTimeout(HttpConnection connection) {
    waiting.put(connection, System.nanoTime());
  }
}
