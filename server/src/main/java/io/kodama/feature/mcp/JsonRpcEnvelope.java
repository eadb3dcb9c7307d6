package io.kodama.feature.mcp;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.feature.mcp.McpEndpoint.McpResponse;
import io.kodama.platform.runtime.Json;
import java.util.Optional;

/**
 * A request body, checked against JSON-RPC 2.0 before the MCP library reads it. The library assumes
 * well-formed messages.
 *
 * @param body missing when the text is not JSON
 */
record JsonRpcEnvelope(JsonNode body) {

  private static final int PARSE_ERROR = -32700;
  static final int INVALID_REQUEST = -32600;
  private static final int INVALID_PARAMS = -32602;

  static final String META_VERSION = "io.modelcontextprotocol/protocolVersion";
  private static final String META_CAPABILITIES = "io.modelcontextprotocol/clientCapabilities";

  private static final JsonMapper JSON =
      Json.mapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

  static JsonRpcEnvelope parse(String text) {
    try {
      return new JsonRpcEnvelope(JSON.readTree(text));
    } catch (JsonProcessingException e) {
      return new JsonRpcEnvelope(MissingNode.getInstance());
    }
  }

  /** Returns the method, or an empty string for a response. */
  String method() {
    return body.path("method").asText("");
  }

  boolean calls(McpTool tool) {
    return method().equals("tools/call") && tool.name().equals(body.at("/params/name").textValue());
  }

  /** Returns the error response for a body that is not a well-formed message. */
  Optional<McpResponse> validate() {
    if (body.isMissingNode()) {
      return Optional.of(error(PARSE_ERROR, "The body is not valid JSON."));
    }
    return findProblem().map(problem -> error(INVALID_REQUEST, problem));
  }

  /** Returns the error response for a request without the metadata that a stateless one needs. */
  Optional<McpResponse> validateMeta() {
    JsonNode meta = body.at("/params/_meta");
    boolean isRequest = body.has("id") && body.has("method");
    if (!isRequest
        || (meta.path(META_VERSION).isTextual() && meta.path(META_CAPABILITIES).isObject())) {
      return Optional.empty();
    }
    String message =
        "params._meta must contain the string %s and the object %s."
            .formatted(META_VERSION, META_CAPABILITIES);
    return Optional.of(error(INVALID_PARAMS, message));
  }

  private Optional<String> findProblem() {
    if (!body.isObject()) {
      return Optional.of("The body must be one JSON object. Batches are not supported.");
    }
    if (!"2.0".equals(body.path("jsonrpc").textValue())) {
      return Optional.of("jsonrpc must be \"2.0\".");
    }
    if (body.has("id") && !hasValidId()) {
      return Optional.of("id must be a string or a 64-bit integer.");
    }
    boolean isResponse = !body.has("method") && (body.has("result") || body.has("error"));
    if (!isResponse && (!body.path("method").isTextual() || method().isBlank())) {
      return Optional.of("method must be a non-empty string.");
    }
    return body.hasNonNull("params") && !body.get("params").isObject()
        ? Optional.of("params must be an object.")
        : Optional.empty();
  }

  private boolean hasValidId() {
    JsonNode id = body.path("id");
    return id.isTextual() || (id.isIntegralNumber() && id.canConvertToLong());
  }

  /** Returns a 400 response that carries the request's id, if it has a valid one. */
  McpResponse error(int code, String message) {
    ObjectNode response = JSON.createObjectNode().put("jsonrpc", "2.0");
    response.set("id", hasValidId() ? body.get("id") : null);
    response.putObject("error").put("code", code).put("message", message);
    return new McpResponse(400, response.toString());
  }
}
