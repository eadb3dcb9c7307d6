package io.kodama.feature.mcp;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/** The rules for the URIs that receive authorization codes. */
final class RedirectUris {

  private static final int MAX_LENGTH = 512;
  private static final int MAX_PORT = 65_535;
  private static final Set<String> LOOPBACK_HOSTS = Set.of("localhost", "127.0.0.1", "[::1]");

  private static final Set<String> BROWSER_SCHEMES =
      Set.of(
          "http",
          "https",
          "ws",
          "wss",
          "ftp",
          "file",
          "filesystem",
          "blob",
          "about",
          "data",
          "javascript",
          "vbscript");

  private RedirectUris() {}

  /**
   * Parses a URI whose scheme belongs to an application.
   *
   * @throws IllegalArgumentException for any other text
   */
  static URI parseCustom(String text) {
    URI uri = URI.create(text);
    if (!isCustom(uri) || uri.isOpaque() || !isWellFormed(uri)) {
      throw new IllegalArgumentException("not a custom redirect URI");
    }
    return uri;
  }

  static boolean isCustom(URI uri) {
    return uri.isAbsolute() && !BROWSER_SCHEMES.contains(uri.getScheme().toLowerCase(Locale.ROOT));
  }

  /**
   * Returns the host to show to users. A custom scheme is included, because it selects the
   * recipient.
   */
  static String displayHost(URI uri) {
    return isCustom(uri)
        ? uri.getScheme() + "://" + Objects.toString(uri.getRawAuthority(), "")
        : uri.getHost();
  }

  /** MCP allows HTTPS, and HTTP on the user's own machine. */
  static boolean isAllowed(URI uri) {
    return uri.getHost() != null
        && isWellFormed(uri)
        && ("https".equals(uri.getScheme()) || ("http".equals(uri.getScheme()) && isLoopback(uri)));
  }

  private static boolean isWellFormed(URI uri) {
    return uri.getPort() <= MAX_PORT
        && uri.getRawUserInfo() == null
        && uri.getRawFragment() == null
        && uri.toString().length() <= MAX_LENGTH
        && StandardCharsets.US_ASCII.newEncoder().canEncode(uri.toString());
  }

  static boolean isLoopback(URI uri) {
    return LOOPBACK_HOSTS.contains(uri.getHost());
  }

  /**
   * Compares exactly, except for a loopback port: a desktop application listens on whichever port
   * is free (RFC 8252, section 7.3).
   */
  static boolean matches(URI registered, URI requested) {
    return isCustom(registered)
        ? registered.toString().equals(requested.toString())
        : isAllowed(requested) && comparable(registered).equals(comparable(requested));
  }

  private static String comparable(URI uri) {
    return isLoopback(uri)
        ? uri.toString().replaceFirst(Pattern.quote(uri.getRawAuthority()), uri.getHost())
        : uri.toString();
  }
}
