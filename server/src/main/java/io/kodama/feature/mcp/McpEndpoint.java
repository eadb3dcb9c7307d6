package io.kodama.feature.mcp;

import io.kodama.platform.runtime.Json;
import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import io.modelcontextprotocol.json.schema.JsonSchemaValidator;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The single endpoint for all MCP clients. Since the July 2026 revision, each request is
 * self-contained. Clients of earlier revisions send an initialization request first, of which no
 * state is kept. Each request receives an immediate JSON response. Thread-safe; blocks.
 */
final class McpEndpoint {

  static final String CALLER = "caller";

  /** The first protocol revision with stateless requests. */
  static final String FIRST_STATELESS_VERSION = "2026-07-28";

  static final String VERSION_HEADER = "MCP-Protocol-Version";

  private static final String DISCOVERY = "server/discover";

  /** Accepts any arguments. The code that the tools call validates them. */
  static final JsonSchemaValidator NO_VALIDATION =
      (schema, content) -> JsonSchemaValidator.ValidationResponse.asValid("");

  private final McpJsonMapper json = new JacksonMcpJsonMapper(Json.JSON);
  private final McpStatelessHandler statelessHandler;
  private final McpLegacyHandler legacyHandler;

  /**
   * @param version the version of this server
   */
  McpEndpoint(String version, String instructions, List<McpTool> tools) {
    statelessHandler = new McpStatelessHandler(json, version, instructions, tools);
    legacyHandler = new McpLegacyHandler(json, version, instructions, tools);
  }

  /**
   * @param body null if the response has no body
   */
  public record McpResponse(int status, @Nullable String body) {

    static final McpResponse ACCEPTED = new McpResponse(202, null);
  }

  /**
   * @param caller passed to the tools
   */
  McpResponse handle(Object caller, String body, UnaryOperator<@Nullable String> headers) {
    JsonRpcEnvelope envelope = JsonRpcEnvelope.parse(body);
    String version = headers.apply(VERSION_HEADER);
    boolean isStateless =
        version == null
            ? envelope.method().equals(DISCOVERY)
            : version.compareTo(FIRST_STATELESS_VERSION) >= 0;
    Optional<McpResponse> errorResponse =
        envelope.validate().or(() -> isStateless ? envelope.validateMeta() : Optional.empty());
    if (errorResponse.isPresent()) {
      return errorResponse.get();
    }
    McpTransportContext context = McpTransportContext.create(Map.of(CALLER, caller));
    try {
      return isStateless
          ? statelessHandler.handle(context, body, headers)
          : legacyHandler.handle(context, body);
    } catch (IOException | IllegalArgumentException e) {
      return envelope.error(
          JsonRpcEnvelope.INVALID_REQUEST, "The body is not a valid MCP message.");
    }
  }
}
