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

  HttpServerRequest strip(HttpServerRequest request) {
    String path = request.path();
    return !text.isEmpty() && path != null && path.startsWith(text + "/")
        ? new StrippedRequest(request, text.length())
        : request;
  }

  /** A request with the base path stripped. */
  private static final class StrippedRequest extends HttpServerRequestWrapper {

    private final int prefixLength;

    StrippedRequest(HttpServerRequest request, int prefixLength) {
      super((HttpServerRequestInternal) request);
      this.prefixLength = prefixLength;
    }

    @Override
    public String uri() {
      String uri = super.uri();
      return uri.startsWith("/") ? uri.substring(prefixLength) : uri;
    }

    @Override
    public String path() {
      return super.path().substring(prefixLength);
    }
  }
}
