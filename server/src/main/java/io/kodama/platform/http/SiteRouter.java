package io.kodama.platform.http;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.function.Predicate;

/**
 * Routes the requests of the API role to the HTTP API, the manual or, for all other paths, the web
 * app. Callable from any event loop.
 */
public final class SiteRouter implements Handler<HttpServerRequest> {

  private final Predicate<String> isApi;
  private final Handler<HttpServerRequest> api;
  private final WebUi ui;
  private final Handler<HttpServerRequest> manual;

  /**
   * @param isApi whether a path belongs to the API
   */
  public SiteRouter(
      Predicate<String> isApi,
      Handler<HttpServerRequest> api,
      WebUi ui,
      Handler<HttpServerRequest> manual) {
    this.isApi = isApi;
    this.api = api;
    this.ui = ui;
    this.manual = manual;
  }

  @Override
  public void handle(HttpServerRequest request) {
    String path = request.path();
    if (!isRead(request) || path == null || isApi.test(path)) {
      api.handle(request);
    } else if (Manual.serves(path)) {
      manual.handle(request);
    } else {
      ui.handle(request);
    }
  }

  private static boolean isRead(HttpServerRequest request) {
    return HttpMethod.GET.equals(request.method()) || HttpMethod.HEAD.equals(request.method());
  }
}
