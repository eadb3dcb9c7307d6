package io.kodama.platform.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The one port of a process.
 *
 * @param host address to listen on
 * @param port 0 for any free one
 * @param tls what it speaks TLS with; empty for plain HTTP
 * @param acme who gives it that certificate; empty where somebody puts it there
 * @param trustedProxies where proxies are whose {@code X-Forwarded-For} is believed
 * @param metricsReaders where clients are that may read the metrics
 * @param origins which web pages may call the API and open a WebSocket
 * @param publicUrl where people reach the server, without a slash at the end
 * @param basePath what that ends with; empty, or begins with a slash
 * @param maxRequests most API requests being worked on at once; past it, 503
 * @param connects rate of sockets that one address may ask for
 * @param idleTimeout after which a silent HTTP connection is closed
 */
public record HttpConfig(
    String host,
    int port,
    Optional<Tls> tls,
    Optional<AcmeConfig> acme,
    List<Network> trustedProxies,
    List<Network> metricsReaders,
    Origins origins,
    Optional<String> publicUrl,
    String basePath,
    int maxRequests,
    Rate connects,
    Duration idleTimeout) {

  /**
   * Files in PEM.
   *
   * @param certificate with those that vouch for it
   */
  public record Tls(Path certificate, Path key) {}

  /** Whether the peer with this address is a proxy that is believed. */
  public boolean trusts(String address) {
    return trustedProxies.stream().anyMatch(network -> network.contains(address));
  }
}
