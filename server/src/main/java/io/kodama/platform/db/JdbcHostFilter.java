package io.kodama.platform.db;

import io.kodama.platform.runtime.HostResolver;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes unresolvable hosts from a JDBC URL. The driver resolves hosts in sequence, so a lookup
 * that hangs would delay the hosts after it. Thread-safe; may block for a second.
 */
public record JdbcHostFilter(HostResolver lookup) {

  private static final Pattern URL = Pattern.compile("(jdbc:postgresql://)([^/?]+)(.*)");
  private static final Pattern PORT = Pattern.compile(":\\d+$");

  /**
   * Returns the URL with only the resolvable hosts, or unchanged if all or none of them resolve.
   */
  public String filter(String url) {
    Matcher parts = URL.matcher(url);
    if (!parts.matches() || !parts.group(2).contains(",")) {
      return url;
    }
    List<String> servers = Arrays.asList(parts.group(2).split(","));
    lookup.prefetch(servers.stream().map(JdbcHostFilter::host).toList());
    List<String> resolvable = servers.stream().filter(this::isResolvable).toList();
    return resolvable.isEmpty()
        ? url
        : parts.group(1) + String.join(",", resolvable) + parts.group(3);
  }

  private boolean isResolvable(String server) {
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
