package io.kodama.platform.http;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.http.HttpServerRequestInternal;
import io.vertx.core.internal.http.HttpServerRequestWrapper;

/**
 * The path prefix of a server that shares its host with other applications. It is stripped before
 * routing, unless a reverse proxy has already done so.
 *
 * @param text empty, or a path with a leading slash and no trailing slash
 */
record BasePath(String text) {

  /**
   * Returns true for the base path without a trailing slash, which the web app needs to resolve its
   * URLs.
   */
  boolean isBare(HttpServerRequest request) {
    return !text.isEmpty() && text.equals(request.path());
  }

  HttpServerRequest without(HttpServerRequest request) {
    String path = request.path();
    return !text.isEmpty() && path != null && path.startsWith(text + "/")
        ? new Inner(request, text.length())
        : request;
  }

  /** A request with the base path stripped. */
  private static final class Inner extends HttpServerRequestWrapper {

    private final int skipped;

    Inner(HttpServerRequest request, int skipped) {
      super((HttpServerRequestInternal) request);
      this.skipped = skipped;
    }

    @Override
    public String uri() {
      String uri = super.uri();
      return uri.startsWith("/") ? uri.substring(skipped) : uri;
    }

    @Override
    public String path() {
      return super.path().substring(skipped);
    }
  }
}
