package io.kodama.platform.http;

import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Closes connections on which no request arrives in time. A client that sends one more byte of a
 * header now and then is never idle, and would hold its connection for ever (slow loris). On one
 * event loop.
 */
final class LateRequests {

  private final long patienceNanos;

  /** Connections that owe a request, and since when. */
  private final Map<HttpConnection, Long> waiting = new HashMap<>();

  LateRequests(Duration patience) {
    this.patienceNanos = patience.toNanos();
  }

  /** A new connection. */
  void connected(HttpConnection connection) {
    connection.closeHandler(closed -> waiting.remove(connection));
    await(connection);
  }

  /** A request has come, up to its body; after the answer the next one is awaited. */
  void arrived(HttpServerRequest request) {
    HttpConnection connection = request.connection();
    waiting.remove(connection);
    request.response().endHandler(answered -> await(connection));
  }

  /** A request has come that may make something else of its connection. */
  void arrivedLast(HttpServerRequest request) {
    waiting.remove(request.connection());
    request.response().putHeader("Connection", "close");
  }

  /** Called now and then. */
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
