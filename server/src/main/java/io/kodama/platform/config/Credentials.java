package io.kodama.platform.config;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * Who signs in to a service, set apart from its address so that the address may be known to
 * everybody.
 */
public record Credentials(String user, String password) {

  /** A URL that names who signs in: as it is if it does already, or if there is no password. */
  String in(String url) {
    int authority = url.indexOf("://") + 3;
    if (authority < 3 || password.isEmpty() || url.indexOf('@', authority) >= 0) {
      return url;
    }
    return url.substring(0, authority)
        + encoded(user)
        + ":"
        + encoded(password)
        + "@"
        + url.substring(authority);
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Without the password. */
  @Override
  public String toString() {
    return "Credentials[user=" + user + "]";
  }
}
