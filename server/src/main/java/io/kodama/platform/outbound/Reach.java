package io.kodama.platform.outbound;

import io.kodama.platform.config.Network;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.util.Arrays;
import java.util.List;

/**
 * Where a URL that a user gave may lead us: to public addresses, over TLS. Anything else could be a
 * machine behind the operator's firewall that answers to us and not to the user.
 *
 * <p>All addresses of the name must be allowed. The name is looked up here and once more when the
 * connection is made; between the two Java remembers the answer for half a minute. A name that
 * changes its address just as that ends gets past this, and no further than TLS: whoever is there
 * has no certificate for that name, and is told nothing.
 *
 * @param networks addresses that may be called though they are not public, also without TLS
 */
public record Reach(List<Network> networks) {

  /** What is special among the addresses of IPv4 (RFC 6890), besides what Java knows of. */
  private static final List<Network> NOT_PUBLIC =
      List.of(
          Network.parse("0.0.0.0/8"),
          Network.parse("100.64.0.0/10"),
          Network.parse("192.0.0.0/24"),
          Network.parse("192.0.2.0/24"),
          Network.parse("198.18.0.0/15"),
          Network.parse("198.51.100.0/24"),
          Network.parse("203.0.113.0/24"),
          Network.parse("240.0.0.0/4"));

  /** The part of IPv6 that is given out to the public, without its special corners. */
  private static final Network PUBLIC_6 = Network.parse("2000::/3");

  private static final List<Network> NOT_PUBLIC_6 =
      List.of(
          Network.parse("2001::/23"), // Teredo and others that carry an IPv4 address
          Network.parse("2001:db8::/32"),
          Network.parse("2002::/16"), // 6to4
          Network.parse("3fff::/20"));

  public Reach {
    networks = List.copyOf(networks);
  }

  /**
   * @throws IOException when the name has no address now
   */
  public boolean allows(URI url) throws IOException {
    InetAddress[] addresses = InetAddress.getAllByName(url.getHost().replaceAll("[\\[\\]]", ""));
    boolean secure = "https".equals(url.getScheme());
    return Arrays.stream(addresses)
        .allMatch(address -> isGranted(address) || (secure && isPublic(address)));
  }

  private boolean isGranted(InetAddress address) {
    return isIn(networks, address);
  }

  private static boolean isPublic(InetAddress address) {
    if (address.isAnyLocalAddress()
        || address.isLoopbackAddress()
        || address.isLinkLocalAddress()
        || address.isSiteLocalAddress()
        || address.isMulticastAddress()) {
      return false;
    }
    return address instanceof Inet6Address
        ? PUBLIC_6.contains(address.getHostAddress()) && !isIn(NOT_PUBLIC_6, address)
        : !isIn(NOT_PUBLIC, address);
  }

  private static boolean isIn(List<Network> some, InetAddress address) {
    return some.stream().anyMatch(network -> network.contains(address.getHostAddress()));
  }
}
