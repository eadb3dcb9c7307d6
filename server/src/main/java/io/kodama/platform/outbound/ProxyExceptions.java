package io.kodama.platform.outbound;

import io.kodama.platform.config.IpNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The hosts that the server calls without the proxy. They always include this machine.
 *
 * @param domains lowercase names, each of which includes its subdomains
 * @param networks match only URLs that contain an IP address
 */
record ProxyExceptions(List<String> domains, List<IpNetwork> networks) {

  private static final Pattern DOMAIN =
      Pattern.compile("(?:\\*?\\.)?((?:[a-z0-9-]+\\.){0,20}[a-z][a-z0-9-]*)\\.?");

  /**
   * Parses entries such as {@code example.com}, {@code *.example.com} and {@code 10.0.0.0/8}.
   *
   * @throws IllegalArgumentException for any other entry
   */
  static ProxyExceptions parse(List<String> entries) {
    List<String> domains = new ArrayList<>(List.of("localhost"));
    List<IpNetwork> networks =
        new ArrayList<>(List.of(IpNetwork.parse("127.0.0.0/8"), IpNetwork.parse("::1")));
    for (String entry : entries) {
      Matcher domain = DOMAIN.matcher(entry.toLowerCase(Locale.ROOT));
      if (domain.matches()) {
        domains.add(domain.group(1));
      } else {
        networks.add(IpNetwork.parse(entry));
      }
    }
    return new ProxyExceptions(List.copyOf(domains), List.copyOf(networks));
  }

  boolean contains(String host) {
    String name = "." + host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    return domains.stream().anyMatch(domain -> name.endsWith("." + domain))
        || networks.stream().anyMatch(network -> network.contains(host));
  }
}
