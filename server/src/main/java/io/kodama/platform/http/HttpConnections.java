package io.kodama.platform.http;

import io.kodama.platform.capacity.EvictingBudget;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.impl.ConnectionBase;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the time and memory that the HTTP connections of one event loop take while they wait for
 * their clients. A client that sends an occasional header byte is never idle, and could otherwise
 * hold its connection forever (Slowloris). Confined to the event loop.
 */
final class HttpConnections {

  private final long timeoutNanos;
  private final EvictingBudget budget;
  private final HttpServerOptions options;
  private final Map<HttpConnection, ConnectionMeter> meters = new HashMap<>();

  /**
   * @param timeout how long a connection may take to send the headers of its next request
   * @param budget shared by all event loops
   */
  HttpConnections(Duration timeout, EvictingBudget budget, HttpServerOptions options) {
    this.options = options;
    this.timeoutNanos = timeout.toNanos();
    this.budget = budget;
  }

  /** Tracks a connection until it closes, or the gateway takes it over. */
  void onConnect(HttpConnection connection) {
    ChannelPipeline pipeline = ((ConnectionBase) connection).channelHandlerContext().pipeline();
    ChannelHandlerContext decoder = pipeline.context(HttpRequestDecoder.class);
    if (decoder != null) {
      var meter = new ConnectionMeter(pipeline.channel(), budget, () -> meters.remove(connection));
      meters.put(connection, meter);
      pipeline.addBefore(decoder.name(), null, meter);
      pipeline.replace(decoder.name(), decoder.name(), new HeaderLimitingDecoder(options));
    }
  }

  /**
   * Stops the timeout until the response has ended. Returns false, and closes the connection after
   * the earlier responses, if the client pipelines requests faster than it reads. Vert.x would
   * queue all their responses.
   */
  boolean admit(HttpServerRequest request) {
    ConnectionMeter meter = meters.get(request.connection());
    if (meter == null || !meter.isWritable()) {
      request.connection().close();
      return false;
    }
    meter.onRequest(request);
    return true;
  }

  /** Closes the connections that have timed out. Called periodically. */
  void closeExpired() {
    long now = System.nanoTime();
    meters.entrySet().stream()
        .filter(entry -> entry.getValue().idleNanos(now) > timeoutNanos)
        .map(Map.Entry::getKey)
        .toList()
        .forEach(HttpConnection::close);
  }
}
