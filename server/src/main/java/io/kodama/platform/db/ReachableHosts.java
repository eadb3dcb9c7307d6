package io.kodama.platform.db;

import io.kodama.platform.runtime.HostLookup;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes unresolvable hosts from a JDBC URL. The driver resolves hosts in sequence, so a lookup
 * that hangs would delay the hosts after it. Thread-safe; may block for a second.
 */
public final class ReachableHosts {

  private static final Pattern URL = Pattern.compile("(jdbc:postgresql://)([^/?]+)(.*)");
  private static final Pattern PORT = Pattern.compile(":\\d+$");

  private final HostLookup lookup;

  public ReachableHosts(HostLookup lookup) {
    this.lookup = lookup;
  }

  /**
   * Returns the URL with only the resolvable hosts, or unchanged if all or none of them resolve.
   */
  public String in(String url) {
    Matcher parts = URL.matcher(url);
    if (!parts.matches() || !parts.group(2).contains(",")) {
      return url;
    }
    List<String> servers = Arrays.asList(parts.group(2).split(","));
    lookup.begin(servers.stream().map(ReachableHosts::host).toList());
    List<String> known = servers.stream().filter(this::isKnown).toList();
    return known.isEmpty() ? url : parts.group(1) + String.join(",", known) + parts.group(3);
  }

  private boolean isKnown(String server) {
    try {
      lookup.find(host(server));
      return true;
    } catch (UnknownHostException e) {
      return false;
    }
  }

  private static String host(String server) {
    return PORT.matcher(server).replaceFirst("");
  }
}
