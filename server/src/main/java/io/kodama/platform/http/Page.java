package io.kodama.platform.http;

import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The page, which also is what others make a link's preview from: title, description and picture of
 * the server. Previews want whole addresses, so the page has the one by which it was asked for. It
 * is the same for each of its paths, and tells of no room, person or invitation. Any event loop.
 */
final class Page {

  private static final Pattern OWN_PATH =
      Pattern.compile("(?<=<meta property=\"og:(url|image)\" content=\")(?=/)");

  /** Before each path of this server that the page names. */
  private static final Pattern LINK = Pattern.compile("(?<=(?:href|src|content)=\")(?=/)");

  private static final Pattern NAME =
      Pattern.compile("(?<=<meta property=\"og:title\" content=\")[^\"]*");

  /** What can stand in an address; anything else a client may have made up. */
  private static final Pattern ADDRESS =
      Pattern.compile("https?://([A-Za-z0-9.-]{1,255}|\\[[0-9A-Fa-f:.]{2,45}])(:[0-9]{1,5})?");

  private final String path;
  private volatile String html;
  private final ClientAddress addresses;

  /** The one given out last: nearly everybody comes by the same address. */
  private volatile Addressed last;

  private record Addressed(String address, String html, WebFile file) {}

  /**
   * @param basePath what stands before all paths here; empty, or begins with a slash
   */
  Page(String path, byte[] html, ClientAddress addresses, String basePath) {
    this.path = path;
    this.html = below(basePath, new String(html, StandardCharsets.UTF_8));
    this.addresses = addresses;
    this.last = addressed("", this.html);
  }

  /** Its scripts ask the page where they are. */
  private static String below(String basePath, String html) {
    return basePath.isEmpty()
        ? html
        : LINK.matcher(html)
            .replaceAll(Matcher.quoteReplacement(basePath))
            .replaceFirst("<html", "<html data-base=\"" + basePath + "\"");
  }

  /** The server is called so from now on. */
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
