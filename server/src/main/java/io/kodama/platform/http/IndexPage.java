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
final class IndexPage {

  private static final Pattern OPEN_GRAPH_URL =
      Pattern.compile("(?<=<meta property=\"og:(url|image)\" content=\")(?=/)");

  /** Matches the position before each root-relative URL in the page. */
  private static final Pattern LINK = Pattern.compile("(?<=(?:href|src|content)=\")(?=/)");

  private static final Pattern OPEN_GRAPH_TITLE =
      Pattern.compile("(?<=<meta property=\"og:title\" content=\")[^\"]*");

  /** A valid origin. Anything else may have been forged by the client. */
  private static final Pattern ORIGIN =
      Pattern.compile("https?://([A-Za-z0-9.-]{1,255}|\\[[0-9A-Fa-f:.]{2,45}])(:[0-9]{1,5})?");

  private final String path;
  private volatile String html;
  private final ClientAddress addresses;

  /** The most recent rendering. Nearly all clients use the same origin. */
  private volatile RenderedPage last;

  private record RenderedPage(String origin, String html, StaticFile file) {}

  /**
   * @param basePath the prefix of all paths; empty, or starting with a slash
   */
  IndexPage(String path, byte[] html, ClientAddress addresses, String basePath) {
    this.path = path;
    this.html = withBasePath(basePath, new String(html, StandardCharsets.UTF_8));
    this.addresses = addresses;
    this.last = render("", this.html);
  }

  /** Prefixes the page's links and records the base path for its scripts. */
  private static String withBasePath(String basePath, String html) {
    return basePath.isEmpty()
        ? html
        : LINK.matcher(html)
            .replaceAll(Matcher.quoteReplacement(basePath))
            .replaceFirst("<html", "<html data-base=\"" + basePath + "\"");
  }

  /** Sets the server name used in link previews. */
  void setServerName(String name) {
    String escaped =
        name.replace("&", "&amp;")
            .replace("<", "&lt;")
            .replace(">", "&gt;")
            .replace("\"", "&quot;");
    html = OPEN_GRAPH_TITLE.matcher(html).replaceFirst(Matcher.quoteReplacement(escaped));
  }

  StaticFile file(HttpServerRequest request) {
    String requestedOrigin =
        request.getHeader("Host") == null ? "" : addresses.serverOrigin(request);
    String origin = ORIGIN.matcher(requestedOrigin).matches() ? requestedOrigin : "";
    String page = html;
    RenderedPage cached = last;
    if (!cached.origin().equals(origin) || !cached.html().equals(page)) {
      cached = render(origin, page);
      last = cached;
    }
    return cached.file();
  }

  private RenderedPage render(String origin, String page) {
    byte[] bytes = OPEN_GRAPH_URL.matcher(page).replaceAll(origin).getBytes(StandardCharsets.UTF_8);
    return new RenderedPage(origin, page, StaticFile.of(path, bytes, Map.of()));
  }
}
