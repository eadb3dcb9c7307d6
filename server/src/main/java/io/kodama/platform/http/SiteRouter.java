package io.kodama.platform.http;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;

/**
 * Routes the requests of the API role to the HTTP API, the manual or, for all other paths, the web
 * app. Callable from any event loop.
 */
public final class SiteRouter implements Handler<HttpServerRequest> {

  private static final String API = "/api";
  private static final List<String> API_PREFIXES =
      List.of(
          API + "/",
          "/scim/",
          "/slack/",
          "/oauth/",
          "/.well-known/oauth-",
          "/.well-known/openid-configuration");
  private static final String API_DESCRIPTION = "/openapi.yaml";

  private final Handler<HttpServerRequest> api;
  private final WebUi ui;
  private final Handler<HttpServerRequest> manual;

  public SiteRouter(Handler<HttpServerRequest> api, WebUi ui, Handler<HttpServerRequest> manual) {
    this.api = api;
    this.ui = ui;
    this.manual = manual;
  }

  @Override
  public void handle(HttpServerRequest request) {
    String path = request.path();
    if (!isRead(request) || path == null || isApi(path)) {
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

  private static boolean isApi(String path) {
    return path.equals(API)
        || path.equals(API_DESCRIPTION)
        || API_PREFIXES.stream().anyMatch(path::startsWith);
  }
}
