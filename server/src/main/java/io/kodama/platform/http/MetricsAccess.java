package io.kodama.platform.http;

import io.kodama.platform.config.HttpConfig;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;

/**
 * Who may read the metrics: by the client's address, which a trusted proxy tells. What another
 * proxy passes on may come from anywhere, however near the proxy itself is, and is refused. Any
 * event loop.
 */
final class MetricsAccess {

  private final HttpConfig config;
  private final ClientAddress addresses;

  MetricsAccess(HttpConfig config) {
    this.config = config;
    this.addresses = new ClientAddress(config::trusts);
  }

  boolean allows(HttpServerRequest request) {
    MultiMap headers = request.headers();
    boolean told = headers.contains("X-Forwarded-For") || headers.contains("X-Real-IP");
    boolean passedOn = told || headers.contains("Forwarded");
    boolean believed = told && config.trusts(request.remoteAddress().hostAddress());
    String client = addresses.of(request);
    return (believed || !passedOn)
        && config.metricsReaders().stream().anyMatch(network -> network.contains(client));
  }
}
