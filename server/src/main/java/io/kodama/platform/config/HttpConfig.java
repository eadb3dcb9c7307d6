package io.kodama.platform.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The HTTP port of a process.
 *
 * @param host the address to listen on
 * @param port 0 for an ephemeral port
 * @param tls the certificate and key; empty for plain HTTP
 * @param acme the ACME settings; empty if the operator provides the certificate
 * @param trustedProxies the networks of proxies whose {@code X-Forwarded-For} is trusted
 * @param trustedHops the number of entries that they add to that header
 * @param metricsReaders the networks that may read the metrics
 * @param hasPrivateMetricsReaders whether direct connections from private networks may, too
 * @param origins the origins that may call the API and open a WebSocket
 * @param publicUrl the public URL, without a trailing slash
 * @param basePath the path of the public URL; empty, or starts with a slash
 * @param maxRequests the maximum number of concurrent API requests of each kind
 * @param connects the rate limit for new WebSockets per address
 * @param idleTimeout the time after which an idle HTTP connection is closed
 */
public record HttpConfig(
    String host,
    int port,
    Optional<Tls> tls,
    Optional<AcmeConfig> acme,
    List<IpNetwork> trustedProxies,
    int trustedHops,
    List<IpNetwork> metricsReaders,
    boolean hasPrivateMetricsReaders,
    AllowedOrigins origins,
    Optional<String> publicUrl,
    String basePath,
    int maxRequests,
    Rate connects,
    Duration idleTimeout) {

  /**
   * PEM files.
   *
   * @param certificate the certificate with its chain
   */
  public record Tls(Path certificate, Path key) {}

  /** Returns whether the peer at this address is a trusted proxy. */
  public boolean isTrustedProxy(String address) {
    return trustedProxies.stream().anyMatch(network -> network.contains(address));
  }
}
