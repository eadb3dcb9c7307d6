package io.kodama.core.store.cassandra;

import io.kodama.platform.db.StoreUnavailableException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/**
 * Resolves {@code cassandra.nodes}. The driver could do so itself, but it falls back to {@code
 * 127.0.0.1:9042} when no name resolves, which is usual while all pods are being replaced.
 */
final class ContactPoints {

  private ContactPoints() {}

  /** Looks up all addresses of a host. */
  interface Resolver {
    InetAddress[] resolve(String host) throws UnknownHostException;
  }

  /**
   * Returns the current addresses of the nodes, skipping unknown names. Blocks.
   *
   * @param nodes each as {@code host:port}
   * @throws StoreUnavailableException if no name resolves
   */
  static List<InetSocketAddress> resolve(List<String> nodes, Resolver resolver) {
    List<InetSocketAddress> addresses = new ArrayList<>();
    UnknownHostException failure = new UnknownHostException("no nodes are configured");
    for (String node : nodes) {
      int colon = node.lastIndexOf(':');
      int port = Integer.parseInt(node.substring(colon + 1));
      try {
        for (InetAddress address : resolver.resolve(node.substring(0, colon))) {
          addresses.add(new InetSocketAddress(address, port));
        }
      } catch (UnknownHostException e) {
        failure = e;
      }
    }
    if (addresses.isEmpty()) {
      throw new StoreUnavailableException(
          "none of the host names in cassandra.nodes can be resolved", failure);
    }
    return addresses;
  }
}
