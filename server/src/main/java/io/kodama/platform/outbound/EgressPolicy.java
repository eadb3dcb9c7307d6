package io.kodama.platform.outbound;

import io.kodama.platform.config.IpNetwork;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.regex.Pattern;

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
 * <p>With {@code outbound.proxy}, the proxy resolves the name and must block private addresses too.
 * A name that this machine cannot resolve then counts as public.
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

  /**
   * The last label of a name starts with a letter. Anything else is some notation of an address.
   */
  private static final Pattern HOST_NAME = Pattern.compile("([\\w.-]*\\.)?[A-Za-z][\\w-]*\\.?");

  private static final OptionalDns DNS = new OptionalDns();

  public EgressPolicy {
    networks = List.copyOf(networks);
  }

  /**
   * @throws IOException if the host name cannot be resolved
   */
  public boolean allows(URI url) throws IOException {
    String host = url.getHost().replaceAll("[\\[\\]]", "");
    boolean secure = "https".equals(url.getScheme());
    return OutboundProxy.installed().filter(proxy -> proxy.appliesTo(url)).isPresent()
        ? allowsThroughProxy(host, secure)
        : allowsAll(List.of(InetAddress.getAllByName(host)), secure);
  }

  boolean allowsThroughProxy(String host, boolean secure) throws IOException {
    if (!HOST_NAME.matcher(host).matches()) {
      return allowsLiteral(host, secure);
    }
    List<InetAddress> addresses = DNS.resolve(host);
    if (!addresses.isEmpty()) {
      return allowsAll(addresses, secure);
    }
    boolean hasDomain = host.substring(0, host.length() - 1).contains(".");
    return (secure && hasDomain)
        || networks.stream().anyMatch(network -> network.prefixBits() == 0);
  }

  /** Java reads 012.0.0.1 as 12.0.0.1 and a proxy may read 10.0.0.1, so IPv4 must be canonical. */
  private boolean allowsLiteral(String host, boolean secure) {
    try {
      InetAddress address = InetAddress.ofLiteral(host);
      return (address instanceof Inet6Address || address.getHostAddress().equals(host))
          && allowsAll(List.of(address), secure);
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private boolean allowsAll(List<InetAddress> addresses, boolean secure) {
    return addresses.stream()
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
