package io.kodama.platform.http;

import io.kodama.platform.config.HttpConfig;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;

/**
 * Restricts the metrics endpoint by client address, as reported by a trusted proxy if there is one.
 * Requests forwarded by an untrusted proxy could come from anywhere and are rejected, even if the
 * proxy's own address is allowed. Callable from any event loop.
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
