package io.kodama.client.ws;

import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The address and options of a WebSocket connection.
 *
 * @param server {@code http(s)://host:port} or {@code ws(s)://host:port}; {@code /ws} is appended
 * @param from the local address, or null to let the system choose
 * @param tls the TLS context for {@code https}, or null for the system's
 * @param timeout the total time allowed for the TCP connection, TLS and the upgrade
 * @param maxMessageBytes the maximum size of an incoming message
 */
public record Target(
    URI server,
    @Nullable InetAddress from,
    @Nullable SSLContext tls,
    Duration timeout,
    int maxMessageBytes) {

  public Target {
    String scheme = server.getScheme();
    if (scheme == null || !scheme.matches("https?|wss?") || server.getHost() == null) {
      throw new IllegalArgumentException("server must be http(s)://host:port, not " + server);
    }
  }

  boolean isSecure() {
    return server.getScheme().equals("https") || server.getScheme().equals("wss");
  }

  int port() {
    return server.getPort() > 0 ? server.getPort() : isSecure() ? 443 : 80;
  }

  /** Returns the request target of the upgrade. */
  String path() {
    String prefix = server.getRawPath() == null ? "" : server.getRawPath();
    return prefix.replaceAll("/+$", "") + "/ws";
  }
}
