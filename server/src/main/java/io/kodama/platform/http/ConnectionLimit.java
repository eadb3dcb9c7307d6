package io.kodama.platform.http;

import io.kodama.platform.config.HttpConfig;
import io.kodama.platform.config.Rate;
import io.kodama.platform.ratelimit.RateLimiter;
import io.kodama.platform.ratelimit.RateLimiter.Decision;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.Optional;

/**
 * How many WebSockets an address may ask for. It is asked before any work is done for a socket, so
 * this process counts by itself. On the event loop of the request.
 */
final class ConnectionLimit {

  private final ClientAddress addresses;
  private final RateLimiter limiter;
  private final Rate rate;

  /**
   * @param limiter of this process alone, which answers at once
   */
  ConnectionLimit(HttpConfig config, RateLimiter limiter) {
    this.addresses = new ClientAddress(config::trusts);
    this.limiter = limiter;
    this.rate = config.connects();
  }

  /** How long the client has to wait; empty: it may go on. */
  Optional<Duration> wait(HttpServerRequest request) {
    String network = ClientAddress.network(addresses.of(request));
    return switch (limiter.acquire(network, rate, 1).toCompletableFuture().join()) {
      case Decision.Allowed() -> Optional.empty();
      case Decision.Limited(Duration retryAfter) -> Optional.of(retryAfter);
    };
  }
}
