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
final class LateRequests {

  private final long patienceNanos;

  /** The connections waiting for a request, with the time at which the wait began. */
  private final Map<HttpConnection, Long> waiting = new HashMap<>();

  LateRequests(Duration patience) {
    this.patienceNanos = patience.toNanos();
  }

  /** Starts the timeout for a new connection. */
  void connected(HttpConnection connection) {
    connection.closeHandler(closed -> waiting.remove(connection));
    await(connection);
  }

  /** Stops the timeout because the request headers have arrived. It restarts after the response. */
  void arrived(HttpServerRequest request) {
    HttpConnection connection = request.connection();
    waiting.remove(connection);
    request.response().endHandler(answered -> await(connection));
  }

  /** Stops the timeout permanently for a request that may upgrade its connection. */
  void arrivedLast(HttpServerRequest request) {
    waiting.remove(request.connection());
    request.response().putHeader("Connection", "close");
  }

  /** Closes the connections that have timed out. Called periodically. */
  void close() {
    long now = System.nanoTime();
    List<HttpConnection> late = new ArrayList<>();
    waiting.forEach(
        (connection, since) -> {
          if (now - since > patienceNanos) {
            late.add(connection);
          }
        });
    for (HttpConnection connection : late) {
      waiting.remove(connection);
      connection.close();
    }
  }

  private void await(HttpConnection connection) {
    waiting.put(connection, System.nanoTime());
  }
}
