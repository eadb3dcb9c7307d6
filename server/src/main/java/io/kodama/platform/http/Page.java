package io.kodama.platform.http;

import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The web app's index page, including the Open Graph title, description and image used for link
 * previews. Previews need absolute URLs, so the page contains the origin it was requested from. It
 * is identical for all paths and reveals nothing about rooms, users or invitations. Callable from
 * any event loop.
 */
final class Page {

  private static final Pattern OWN_PATH =
      Pattern.compile("(?<=<meta property=\"og:(url|image)\" content=\")(?=/)");

  /** Matches the position before each root-relative URL in the page. */
  private static final Pattern LINK = Pattern.compile("(?<=(?:href|src|content)=\")(?=/)");

  private static final Pattern NAME =
      Pattern.compile("(?<=<meta property=\"og:title\" content=\")[^\"]*");

  /** A valid origin. Anything else may have been forged by the client. */
  private static final Pattern ADDRESS =
      Pattern.compile("https?://([A-Za-z0-9.-]{1,255}|\\[[0-9A-Fa-f:.]{2,45}])(:[0-9]{1,5})?");

  private final String path;
  private volatile String html;
  private final ClientAddress addresses;

  /** The most recent rendering. Nearly all clients use the same origin. */
  private volatile Addressed last;

  private record Addressed(String address, String html, WebFile file) {}

  /**
   * @param basePath the prefix of all paths; empty, or starting with a slash
   */
  Page(String path, byte[] html, ClientAddress addresses, String basePath) {
    this.path = path;
    this.html = below(basePath, new String(html, StandardCharsets.UTF_8));
    this.addresses = addresses;
    this.last = addressed("", this.html);
  }

  /** Prefixes the page's links and records the base path for its scripts. */
  private static String below(String basePath, String html) {
    return basePath.isEmpty()
        ? html
        : LINK.matcher(html)
            .replaceAll(Matcher.quoteReplacement(basePath))
            .replaceFirst("<html", "<html data-base=\"" + basePath + "\"");
  }

  /** Sets the server name used in link previews. */
  void rename(String name) {
    String escaped =
        name.replace("&", "&amp;")
            .replace("<", "&lt;")
            .replace(">", "&gt;")
            .replace("\"", "&quot;");
    html = NAME.matcher(html).replaceFirst(Matcher.quoteReplacement(escaped));
  }

  WebFile file(HttpServerRequest request) {
    String asked = request.getHeader("Host") == null ? "" : addresses.serverOf(request);
    String address = ADDRESS.matcher(asked).matches() ? asked : "";
    String page = html;
    Addressed known = last;
    if (!known.address().equals(address) || !known.html().equals(page)) {
      known = addressed(address, page);
      last = known;
    }
    return known.file();
  }

  private Addressed addressed(String address, String page) {
    byte[] bytes = OWN_PATH.matcher(page).replaceAll(address).getBytes(StandardCharsets.UTF_8);
    return new Addressed(address, page, WebFile.of(path, bytes, Map.of()));
  }
}
