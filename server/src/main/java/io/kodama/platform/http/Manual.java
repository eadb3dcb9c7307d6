package io.kodama.platform.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kodama.platform.runtime.ServerCode;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the manual's website at {@code /manual/} from the archive that {@code ./kodama manual}
 * builds. Nothing is read at startup, and the archive may appear or be replaced while the server
 * runs. Requested files stay in memory, so the size of the site bounds the cache. Callable from any
 * event loop.
 */
public final class Manual implements Handler<HttpServerRequest> {

  private static final Logger LOG = LoggerFactory.getLogger(Manual.class);

  private static final String ROOT = "/manual";

  /** The site is built with this in place of the path at which it is served. */
  private static final String BASE_PLACEHOLDER = "/__manual_base__/";

  /** Syntax highlighting and table alignment use style attributes. */
  private static final String POLICY =
      String.join(
          "; ",
          "default-src 'none'",
          "script-src 'self'",
          "style-src 'self'",
          "style-src-attr 'unsafe-inline'",
          "img-src 'self' data:",
          "connect-src 'self'",
          "base-uri 'none'",
          "form-action 'none'",
          "frame-ancestors 'none'");

  private static final String NOT_BUILT =
      """
      This server was built without the manual.

      To add it, run ./kodama manual in the server's source directory, and reload this page.
      The same pages are Markdown files in that directory. Their index is docs/README.md.
      """;

  private record CachedFile(long checksum, StaticFile file) {}

  private final Map<String, CachedFile> cache = new ConcurrentHashMap<>();
  private final Vertx vertx;
  private final Path archive;
  private final String base;

  /**
   * @param basePath the prefix of all paths; empty, or starting with a slash
   */
  Manual(Vertx vertx, Path archive, String basePath) {
    this.vertx = vertx;
    this.archive = archive;
    this.base = basePath + ROOT + "/";
  }

  /** Serves {@code manual.zip} from the directory that contains the server's JAR or classes. */
  public static Manual besideServer(Vertx vertx, String basePath) {
    return new Manual(vertx, ServerCode.path().resolveSibling("manual.zip"), basePath);
  }

  static boolean serves(String path) {
    return path.equals(ROOT) || path.startsWith(ROOT + "/");
  }

  @Override
  public void handle(HttpServerRequest request) {
    request
        .response()
        .putHeader("Content-Security-Policy", POLICY)
        .putHeader("Referrer-Policy", "no-referrer")
        .putHeader("Cross-Origin-Opener-Policy", "same-origin");
    String path = request.path();
    if (path.equals(ROOT)) {
      request.response().setStatusCode(308).putHeader("Location", base).end();
      return;
    }
    String name = (path.endsWith("/") ? path + "index.html" : path).substring(ROOT.length() + 1);
    vertx
        .executeBlocking(() -> find(name), false)
        .onSuccess(
            found ->
                found.ifPresentOrElse(
                    page -> page.send(request), () -> sendText(request, 404, NOT_BUILT)))
        .onFailure(
            failure -> {
              LOG.warn("Failed to read the manual from {}: {}", archive, failure.toString());
              sendText(request, 500, "The manual cannot be read. See the server's log.\n");
            });
  }

  private record Response(int status, StaticFile file, boolean immutable) {

    void send(HttpServerRequest request) {
      request.response().setStatusCode(status);
      WebUi.send(request, file, immutable);
    }
  }

  /** Returns the file or the site's error page, or nothing if the site is not built. Blocks. */
  private Optional<Response> find(String name) throws IOException {
    if (!Files.exists(archive)) {
      return Optional.empty();
    }
    try (ZipFile zip = new ZipFile(archive.toFile())) {
      ZipEntry entry = zip.getEntry(name);
      return Optional.of(
          entry == null || entry.isDirectory()
              ? new Response(404, read(zip, zip.getEntry("404.html")), false)
              : new Response(200, read(zip, entry), name.startsWith("assets/")));
    }
  }

  private StaticFile read(ZipFile zip, ZipEntry entry) throws IOException {
    CachedFile cached = cache.get(entry.getName());
    if (cached == null || cached.checksum() != entry.getCrc()) {
      // ISO 8859-1 maps every byte to one character, so images and UTF-8 text stay intact.
      String content = new String(zip.getInputStream(entry).readAllBytes(), ISO_8859_1);
      byte[] bytes = content.replace(BASE_PLACEHOLDER, base).getBytes(ISO_8859_1);
      cached = new CachedFile(entry.getCrc(), StaticFile.of(entry.getName(), bytes, Map.of()));
      cache.put(entry.getName(), cached);
    }
    return cached.file();
  }

  private static void sendText(HttpServerRequest request, int status, String text) {
    request
        .response()
        .setStatusCode(status)
        .putHeader("Content-Type", "text/plain; charset=utf-8")
        .putHeader("Cache-Control", "no-store")
        .end(text);
  }
}
