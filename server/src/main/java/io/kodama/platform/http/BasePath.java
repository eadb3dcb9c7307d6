package io.kodama.platform.http;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.http.HttpServerRequestInternal;
import io.vertx.core.internal.http.HttpServerRequestWrapper;

/**
 * What stands before all paths of this server where its address has others as well. It is taken off
 * before anybody looks at a request; a proxy may have done so already.
 *
 * @param text empty, or begins with a slash and ends with none
 */
record BasePath(String text) {

  /** Whether this is the path itself, which needs a slash for the page to find what it asks for. */
  boolean isBare(HttpServerRequest request) {
    return !text.isEmpty() && text.equals(request.path());
  }

  HttpServerRequest without(HttpServerRequest request) {
    String path = request.path();
    return !text.isEmpty() && path != null && path.startsWith(text + "/")
        ? new Inner(request, text.length())
        : request;
  }

  /** A request below the path. */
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
