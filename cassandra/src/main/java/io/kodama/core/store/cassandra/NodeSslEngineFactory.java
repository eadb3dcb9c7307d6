package io.kodama.core.store.cassandra;

import com.datastax.oss.driver.api.core.metadata.EndPoint;
import com.datastax.oss.driver.api.core.ssl.SslEngineFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/**
 * Creates TLS engines that verify a node's identity. A node configured by name needs that name in
 * its certificate. A node known by IP address, as discovered nodes are, needs either the address or
 * its reverse DNS name; the driver's own factory accepts only one of the two.
 */
final class NodeSslEngineFactory implements SslEngineFactory {

  private final SSLContext context;

  NodeSslEngineFactory(SSLContext context) {
    this.context = context;
  }

  @Override
  public SSLEngine newSslEngine(EndPoint endPoint) {
    InetSocketAddress node = (InetSocketAddress) endPoint.resolve();
    SSLEngine engine = context.createSSLEngine(node.getHostString(), node.getPort());
    engine.setUseClientMode(true);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    InetAddress address = node.getAddress();
    if (address != null && node.getHostString().equals(address.getHostAddress())) {
      // The JDK compares the certificate with the server name first, then with the peer host.
      parameters.setServerNames(reverseName(address));
    }
    engine.setSSLParameters(parameters);
    return engine;
  }

  /** Returns the reverse DNS name, or an empty list if the address has no valid name. */
  private static List<SNIServerName> reverseName(InetAddress address) {
    try {
      // Use a copy, because the lookup caches the name in the address object.
      String name = InetAddress.getByAddress(address.getAddress()).getHostName();
      return name.equals(address.getHostAddress()) ? List.of() : List.of(new SNIHostName(name));
    } catch (UnknownHostException | IllegalArgumentException e) {
      return List.of();
    }
  }

  @Override
  public void close() {}
}
