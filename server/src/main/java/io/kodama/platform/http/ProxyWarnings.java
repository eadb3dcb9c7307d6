package io.kodama.platform.http;

import io.kodama.platform.config.HttpConfig;
import io.vertx.core.http.HttpServerRequest;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs warnings about misconfigured reverse proxies, which are otherwise hard to notice because the
 * web app still loads. Each problem is logged once per address, for a limited number of addresses.
 * Callable from any event loop.
 */
final class ProxyWarnings {

  private static final Logger LOG = LoggerFactory.getLogger(ProxyWarnings.class);

  /** Any client can send proxy headers, so the number of warnings is bounded. */
  private static final int MAX_ADDRESSES = 20;

  private final HttpConfig config;
  private final Set<String> withoutTrust = ConcurrentHashMap.newKeySet();
  private final Set<String> withoutUpgrade = ConcurrentHashMap.newKeySet();

  ProxyWarnings(HttpConfig config) {
    this.config = config;
  }

  void checkRequest(HttpServerRequest request) {
    String peer = request.remoteAddress().hostAddress();
    if (request.headers().contains("X-Forwarded-For")
        && !config.isTrustedProxy(peer)
        && isNew(withoutTrust, peer)) {
      LOG.warn(
          "Ignoring X-Forwarded-For from {}, which is not a trusted proxy. If it is your reverse"
              + " proxy, add it to http.trusted-proxies; otherwise all clients behind it share one"
              + " address for rate limits. See docs/install/reverse-proxy.md",
          peer);
    }
  }

  /** Checks a WebSocket handshake for a missing Upgrade header. */
  void checkUpgrade(HttpServerRequest request) {
    if (request.headers().contains("Sec-WebSocket-Key")
        && !request.headers().contains("Upgrade")
        && isNew(withoutUpgrade, request.remoteAddress().hostAddress())) {
      LOG.warn(
          "A WebSocket request from {} has no Upgrade header. Configure the reverse proxy to use"
              + " HTTP/1.1 and to forward the Upgrade and Connection headers. See"
              + " docs/install/reverse-proxy.md",
          request.remoteAddress().hostAddress());
    }
  }

  private static boolean isNew(Set<String> logged, String peer) {
    return logged.size() < MAX_ADDRESSES && logged.add(peer);
  }
}
