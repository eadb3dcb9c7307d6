package io.kodama.platform.outbound;

import io.kodama.platform.config.Network;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.util.Arrays;
import java.util.List;

/**
 * Restricts the destinations of user-supplied URLs to public addresses over TLS, which prevents
 * server-side request forgery (SSRF). Any other address could be a machine behind the operator's
 * firewall that the server can reach and the user cannot.
 *
 * <p>All addresses of a host name must be allowed. The name is resolved here and again when
 * connecting; Java caches the result for 30 seconds in between. A name that is rebound just as the
 * cache expires passes this check but fails at TLS: the target has no certificate for the name and
 * receives no data.
 *
 * @param networks non-public addresses that may be called, even without TLS
 */
public record Reach(List<Network> networks) {

  /** The special-purpose IPv4 ranges (RFC 6890) that Java does not classify. */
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

  /** The global unicast IPv6 range. Its special-purpose parts are excluded below. */
  private static final Network PUBLIC_6 = Network.parse("2000::/3");

  private static final List<Network> NOT_PUBLIC_6 =
      List.of(
          Network.parse("2001::/23"), // Teredo and other ranges that embed an IPv4 address
          Network.parse("2001:db8::/32"),
          Network.parse("2002::/16"), // 6to4
          Network.parse("3fff::/20"));

  public Reach {
    networks = List.copyOf(networks);
  }

  /**
   * @throws IOException if the host name cannot be resolved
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
