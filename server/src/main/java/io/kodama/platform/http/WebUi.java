package io.kodama.platform.http;

import io.kodama.platform.config.AllowedOrigins;
import io.kodama.platform.config.HttpConfig;
import io.kodama.platform.runtime.ClassPathFolder;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves the web app's static files from memory. Only files found under {@code /web} on the class
 * path at startup can be served, whatever path is requested. A browser navigation to a path without
 * a file is treated as a client-side route and receives the index page. A directory with an {@code
 * index.html}, such as the API reference, serves that file. Callable from any event loop.
 */
public final class WebUi implements Handler<HttpServerRequest> {

  /**
   * Builds the Content Security Policy. Scripts, styles and other resources load only from this
   * server and nothing runs inline, so content injected through a message cannot execute. {@code
   * 'self'} also covers the WebSocket (CSP level 3).
   *
   * @param frameAncestors the origins that may embed the page in a frame
   */
  private static String policy(String files, String frameAncestors) {
    return String.join(
        "; ",
        "default-src 'none'",
        "script-src 'self'",
        "style-src 'self'",
        "img-src 'self' data: blob:" + files,
        "font-src 'self'",
        "connect-src 'self'",
        "media-src 'self' blob:" + files,
        "manifest-src 'self'",
        "worker-src 'self'",
        "base-uri 'none'",
        "form-action 'self'",
        "frame-ancestors " + frameAncestors);
  }

  private static final String PAGE = "/index.html";
  private static final String ASSETS = "/assets/";

  /** Resources that other sites embed: scripts, and a room in an iframe. */
  private static final String EMBED = "/embed/";

  /** Like {@link #ASSETS}, these names contain a hash of the content. */
  private static final String EMBED_ASSETS = "/embed/assets/";

  /**
   * The OAuth consent page and the single sign-on callback that leads to it. Clients open them in a
   * popup, and treat the loss of that window as a cancellation.
   */
  private static final List<String> POPUP_PAGES = List.of("/authorize/", "/sign-in/");

  private final Map<String, StaticFile> files = new HashMap<>();
  private final IndexPage page;
  private final String policy;
  private final String embedPolicy;

  /**
   * @param contents file contents by relative path, without a leading slash. {@code x.gz} and
   *     {@code x.br} are compressed variants of {@code x}.
   */
  WebUi(
      Map<String, byte[]> contents,
      ClientAddress addresses,
      Optional<String> files,
      AllowedOrigins origins,
      String basePath) {
    String extraOrigin = files.map(origin -> " " + origin).orElse("");
    policy = policy(extraOrigin, "'none'");
    embedPolicy =
        policy(
            extraOrigin,
            origins.allowsAll() ? "*" : "'self' " + String.join(" ", origins.allowed()));
    contents.forEach(
        (path, bytes) -> {
          if (!Compression.isVariant(path, contents)) {
            this.files.put(
                "/" + path, StaticFile.of(path, bytes, Compression.variantsOf(path, contents)));
          }
        });
    page =
        new IndexPage(
            PAGE, Objects.requireNonNull(contents.get(PAGE.substring(1))), addresses, basePath);
  }

  /**
   * Loads the web app that is bundled with the server.
   *
   * @param addresses determines the origin used in the index page
   * @param files an additional origin for images, video and audio
   * @param config supplies the origins that may embed a room, and the base path
   */
  public static WebUi load(ClientAddress addresses, Optional<String> files, HttpConfig config) {
    return new WebUi(
        ClassPathFolder.read("web", "index.html"),
        addresses,
        files,
        config.origins(),
        config.basePath());
  }

  /** Sets the server name shown in link previews. Callable from any thread. */
  public void setServerName(String name) {
    page.setServerName(name);
  }

  @Override
  public void handle(HttpServerRequest request) {
    String path = request.path();
    if (files.containsKey(path + PAGE)) {
      // The location is relative, so that it also works below a base path.
      String name = path.substring(path.lastIndexOf('/') + 1);
      request.response().setStatusCode(308).putHeader("Location", name + "/").end();
      return;
    }
    StaticFile file = files.get(path.endsWith("/") ? path + "index.html" : path);
    if (isPage(request, path, file)) {
      file = page.file(request);
    }
    addSecurityHeaders(request.response().headers(), path);
    if (file == null) {
      request
          .response()
          .setStatusCode(404)
          .putHeader("Content-Type", "text/plain; charset=utf-8")
          .putHeader("Cache-Control", "no-store")
          .end("Not found.\n");
    } else {
      send(request, file, path.startsWith(ASSETS) || path.startsWith(EMBED_ASSETS));
    }
  }

  private static boolean isPage(HttpServerRequest request, String path, @Nullable StaticFile file) {
    return path.equals("/")
        || path.equals(PAGE)
        || (file == null
            && !path.startsWith(ASSETS)
            && !path.startsWith(EMBED)
            && headerContains(request, "Accept", "text/html"));
  }

  static void send(HttpServerRequest request, StaticFile file, boolean immutable) {
    HttpServerResponse response = request.response();

    response
        .putHeader("ETag", file.etag())
        .putHeader("Cache-Control", immutable ? "public, max-age=31536000, immutable" : "no-cache");
    if (!file.compressed().isEmpty()) {
      response.putHeader("Vary", "Accept-Encoding");
    }
    if (headerContains(request, "If-None-Match", file.etag())) {
      response.setStatusCode(304).end();
      return;
    }
    Supplier<Buffer> content = file.plain();
    String accepted = request.getHeader("Accept-Encoding");
    for (Map.Entry<Compression, Buffer> variant : file.compressed().entrySet()) {
      if (variant.getKey().isAccepted(accepted)) {
        response.putHeader("Content-Encoding", variant.getKey().coding());
        content = variant::getValue;
        break;
      }
    }
    Buffer body = content.get();
    response.putHeader("Content-Type", file.contentType());
    if (HttpMethod.HEAD.equals(request.method())) {
      response.putHeader("Content-Length", String.valueOf(body.length())).end();
    } else {
      response.end(body);
    }
  }

  private void addSecurityHeaders(MultiMap headers, String path) {
    boolean isEmbed = path.startsWith(EMBED);
    boolean isPopup = POPUP_PAGES.stream().anyMatch(path::startsWith);
    headers
        .set("Content-Security-Policy", isEmbed ? embedPolicy : policy)
        .set("Referrer-Policy", "no-referrer")
        .set("Cross-Origin-Opener-Policy", isPopup ? "unsafe-none" : "same-origin");
    if (isEmbed) {
      headers.set("Access-Control-Allow-Origin", "*"); // these files are public
    }
  }

  private static boolean headerContains(HttpServerRequest request, String header, String text) {
    String value = request.getHeader(header);
    return value != null && value.contains(text);
  }
}
