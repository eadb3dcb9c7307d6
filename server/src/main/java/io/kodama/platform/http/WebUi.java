package io.kodama.platform.http;

import io.kodama.platform.config.HttpConfig;
import io.kodama.platform.config.Origins;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Serves the files of the web UI from memory. Only what was found under {@code /web} of the class
 * path when the server started can be served, whatever path is asked for. A path without a file is
 * one of the UI's own, if a browser navigates to it: it gets the page. Any event loop.
 */
public final class WebUi implements Handler<HttpServerRequest> {

  /**
   * Scripts, styles and everything else from this server only, nothing inline: what gets into a
   * page by way of a message cannot run. {@code 'self'} covers the WebSocket too (CSP level 3).
   *
   * @param around what pages may show it in a frame
   */
  private static String policy(String files, String around) {
    return String.join(
        "; ",
        "default-src 'none'",
        "script-src 'self'",
        "style-src 'self'",
        "img-src 'self' data: blob:" + files,
        "font-src 'self'",
        "connect-src 'self'",
        "media-src 'self'" + files,
        "manifest-src 'self'",
        "worker-src 'self'",
        "base-uri 'none'",
        "form-action 'self'",
        "frame-ancestors " + around);
  }

  private static final String PAGE = "/index.html";
  private static final String ASSETS = "/assets/";

  /** What other pages take into their own: scripts, and a room in a frame. */
  private static final String EMBED = "/embed/";

  private final Map<String, WebFile> files = new HashMap<>();
  private final Page page;
  private final String policy;
  private final String embedPolicy;

  /**
   * @param contents by path below the root, without a slash before it; {@code x.gz} and {@code
   *     x.br} beside {@code x} are the same, compressed
   */
  WebUi(
      Map<String, byte[]> contents,
      ClientAddress addresses,
      Optional<String> files,
      Origins origins,
      String basePath) {
    String others = files.map(origin -> " " + origin).orElse("");
    policy = policy(others, "'none'");
    embedPolicy =
        policy(others, origins.all() ? "*" : "'self' " + String.join(" ", origins.allowed()));
    contents.forEach(
        (path, bytes) -> {
          if (!Compression.isForm(path, contents)) {
            this.files.put(
                "/" + path, WebFile.of(path, bytes, Compression.formsOf(path, contents)));
          }
        });
    page =
        new Page(
            PAGE, Objects.requireNonNull(contents.get(PAGE.substring(1))), addresses, basePath);
  }

  /**
   * The UI that was built into this program.
   *
   * @param addresses by which the page knows its own
   * @param files where pictures, films and sound come from besides this server
   * @param config whose pages may have a room in them, and where this is
   */
  public static WebUi load(ClientAddress addresses, Optional<String> files, HttpConfig config) {
    return new WebUi(
        ClassPathFolder.read("web", "index.html"),
        addresses,
        files,
        config.origins(),
        config.basePath());
  }

  /** What a link to the server is called where it is posted; any thread. */
  public void rename(String name) {
    page.rename(name);
  }

  @Override
  public void handle(HttpServerRequest request) {
    String path = request.path();
    WebFile file = files.get(path);
    if (isPage(request, path, file)) {
      file = page.file(request);
    }
    protect(request.response().headers(), path.startsWith(EMBED));
    if (file == null) {
      request
          .response()
          .setStatusCode(404)
          .putHeader("Content-Type", "text/plain; charset=utf-8")
          .putHeader("Cache-Control", "no-store")
          .end("There is nothing here.\n");
    } else {
      send(request, file, path.startsWith(ASSETS));
    }
  }

  private static boolean isPage(HttpServerRequest request, String path, @Nullable WebFile file) {
    return path.equals("/")
        || path.equals(PAGE)
        || (file == null
            && !path.startsWith(ASSETS)
            && !path.startsWith(EMBED)
            && has(request, "Accept", "text/html"));
  }

  private static void send(HttpServerRequest request, WebFile file, boolean immutable) {
    HttpServerResponse response = request.response();
    Buffer body = file.plain();
    response
        .putHeader("ETag", file.tag())
        .putHeader("Cache-Control", immutable ? "public, max-age=31536000, immutable" : "no-cache");
    if (!file.compressed().isEmpty()) {
      response.putHeader("Vary", "Accept-Encoding");
    }
    if (has(request, "If-None-Match", file.tag())) {
      response.setStatusCode(304).end();
      return;
    }
    String accepted = request.getHeader("Accept-Encoding");
    for (Map.Entry<Compression, Buffer> form : file.compressed().entrySet()) {
      if (form.getKey().isTaken(accepted)) {
        response.putHeader("Content-Encoding", form.getKey().coding());
        body = form.getValue();
        break;
      }
    }
    response.putHeader("Content-Type", file.contentType());
    if (HttpMethod.HEAD.equals(request.method())) {
      response.putHeader("Content-Length", String.valueOf(body.length())).end();
    } else {
      response.end(body);
    }
  }

  private void protect(MultiMap headers, boolean isForOthers) {
    headers
        .set("Content-Security-Policy", isForOthers ? embedPolicy : policy)
        .set("Referrer-Policy", "no-referrer")
        .set("Cross-Origin-Opener-Policy", "same-origin");
    if (isForOthers) {
      headers.set("Access-Control-Allow-Origin", "*"); // files that anybody can read
    }
  }

  private static boolean has(HttpServerRequest request, String header, String text) {
    String value = request.getHeader(header);
    return value != null && value.contains(text);
  }
}
