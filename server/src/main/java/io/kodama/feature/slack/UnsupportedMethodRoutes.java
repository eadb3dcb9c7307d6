package io.kodama.feature.slack;

import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.Routes;
import io.kodama.feature.slack.UnsupportedMethodStore.UnsupportedMethod;
import java.util.List;

/** Shows administrators which unsupported methods their bots call. */
record UnsupportedMethodRoutes(UnsupportedMethodStore store) implements Routes {
  record MethodList(List<UnsupportedMethod> methods) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of(
            "GET",
            "/admin/slack/unsupported-methods",
            Permission.ADMIN_READ,
            _ -> ApiResponse.ok(new MethodList(store.list()))));
  }
}
