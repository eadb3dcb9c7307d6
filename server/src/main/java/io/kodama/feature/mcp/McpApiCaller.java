package io.kodama.feature.mcp;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.rest.Api;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.platform.runtime.Json;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Calls the HTTP API in this process on behalf of a user, so an MCP client has no permissions
 * beyond the user's. Thread-safe; blocks.
 */
record McpApiCaller(Api api, List<Endpoint> endpoints) {

  /** Returns a tool's handler, which reports a failure with the API's problem document. */
  McpTool.Handler handler(BiFunction<ApiRequest, Map<String, Object>, ObjectNode> tool) {
    return (caller, arguments) -> {
      ApiRequest user = (ApiRequest) caller;
      try {
        return new McpTool.Result(tool.apply(user, arguments).toString(), false);
      } catch (RuntimeException e) {
        ApiResponse problem = api.toErrorResponse(e, "POST", McpRoutes.PATH);
        return new McpTool.Result(toJson(problem, user).toString(), true);
      }
    };
  }

  /**
   * Returns the response of an endpoint, whose audit declaration applies. The arguments that its
   * path does not name are the query or the body.
   */
  ObjectNode call(ApiRequest user, String method, String path, Map<String, Object> arguments) {
    Map<String, String> parameters = new HashMap<>();
    arguments.forEach((name, value) -> parameters.put(name, value.toString()));
    Map<String, Object> body = new HashMap<>(arguments);
    body.keySet().removeIf(name -> (path + "/").contains("/:" + name + "/"));
    boolean isGet = method.equals("GET");
    ApiRequest request =
        new ApiRequest(
            user.caller(),
            user.address(),
            user.client(),
            user.server(),
            parameters,
            isGet ? parameters : Map.of(),
            isGet ? Buffer.buffer() : Buffer.buffer(ApiJson.write(body)),
            name -> header(user, name),
            null);
    return toJson(findEndpoint(method, path).handle(request), user);
  }

  /** A tool's result has the uncompressed body, and no headers that could carry a warning. */
  private static @Nullable String header(ApiRequest user, String name) {
    if (name.equalsIgnoreCase("Prefer")) {
      return "handling=strict";
    }
    return name.equalsIgnoreCase("Accept-Encoding") ? null : user.headers().get(name);
  }

  private Endpoint findEndpoint(String method, String path) {
    return endpoints.stream()
        .filter(one -> one.method().equals(method) && one.path().equals(path))
        .findFirst()
        .orElseThrow();
  }

  private static ObjectNode toJson(ApiResponse response, ApiRequest user) {
    Object body = Objects.requireNonNullElse(response.body(), Map.of());
    try {
      return Json.JSON.readValue(ApiJson.writeResponse(body, user.caller()), ObjectNode.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
