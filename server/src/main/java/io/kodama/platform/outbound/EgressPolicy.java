package io.kodama.platform.outbound;

import io.kodama.platform.config.IpNetwork;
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
public record EgressPolicy(List<IpNetwork> networks) {

  /** The special-purpose IPv4 ranges (RFC 6890) that Java does not classify. */
  private static final List<IpNetwork> RESERVED_IPV4 =
      List.of(
          IpNetwork.parse("0.0.0.0/8"),
          IpNetwork.parse("100.64.0.0/10"),
          IpNetwork.parse("192.0.0.0/24"),
          IpNetwork.parse("192.0.2.0/24"),
          IpNetwork.parse("198.18.0.0/15"),
          IpNetwork.parse("198.51.100.0/24"),
          IpNetwork.parse("203.0.113.0/24"),
          IpNetwork.parse("240.0.0.0/4"));

  /** The global unicast IPv6 range. Its special-purpose parts are excluded below. */
  private static final IpNetwork GLOBAL_IPV6 = IpNetwork.parse("2000::/3");

  private static final List<IpNetwork> RESERVED_IPV6 =
      List.of(
          IpNetwork.parse("2001::/23"), // Teredo and other ranges that embed an IPv4 address
          IpNetwork.parse("2001:db8::/32"),
          IpNetwork.parse("2002::/16"), // 6to4
          IpNetwork.parse("3fff::/20"));

  public EgressPolicy {
    networks = List.copyOf(networks);
  }

  /**
   * @throws IOException if the host name cannot be resolved
   */
  public boolean allows(URI url) throws IOException {
    InetAddress[] addresses = InetAddress.getAllByName(url.getHost().replaceAll("[\\[\\]]", ""));
    boolean secure = "https".equals(url.getScheme());
    return Arrays.stream(addresses)
        .allMatch(address -> isAllowlisted(address) || (secure && isPublic(address)));
  }

  private boolean isAllowlisted(InetAddress address) {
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
        ? GLOBAL_IPV6.contains(address.getHostAddress()) && !isIn(RESERVED_IPV6, address)
        : !isIn(RESERVED_IPV4, address);
  }

  private static boolean isIn(List<IpNetwork> ranges, InetAddress address) {
    return ranges.stream().anyMatch(network -> network.contains(address.getHostAddress()));
  }
}
