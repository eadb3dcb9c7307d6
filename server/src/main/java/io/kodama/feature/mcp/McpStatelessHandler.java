package io.kodama.feature.mcp;

import io.kodama.feature.mcp.McpEndpoint.McpResponse;
import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.modern.JsonRpc;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCNotification;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCRequest;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse;
import io.modelcontextprotocol.modern.McpSchema;
import io.modelcontextprotocol.modern.McpSchema.CacheScope;
import io.modelcontextprotocol.modern.McpSchema.CallToolResult;
import io.modelcontextprotocol.modern.McpSchema.Implementation;
import io.modelcontextprotocol.modern.McpSchema.TextContent;
import io.modelcontextprotocol.modern.McpSchema.ToolAnnotations;
import io.modelcontextprotocol.modern.server.HmacRequestStateCodec;
import io.modelcontextprotocol.modern.server.McpHeaders;
import io.modelcontextprotocol.modern.server.McpRequestContext;
import io.modelcontextprotocol.modern.server.McpServer;
import io.modelcontextprotocol.modern.server.McpSyncResponse;
import io.modelcontextprotocol.modern.server.McpTransportResponse;
import io.modelcontextprotocol.modern.server.feature.McpSyncTool;
import io.modelcontextprotocol.modern.server.feature.McpSyncToolRepository;
import io.modelcontextprotocol.modern.server.feature.ToolsFeature;
import io.modelcontextprotocol.modern.server.feature.ToolsPage;
import io.modelcontextprotocol.modern.server.transport.McpHeaderDecoder;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Handles the July 2026 protocol revision, in which requests are stateless. */
final class McpStatelessHandler {

  private static final int HEADER_MISMATCH = -32020;
  private static final int KEY_BYTES = 32;

  /** The HTTP status for JSON-RPC error codes that require a status other than 200. */
  private static final Map<Integer, Integer> STATUSES =
      Map.of(-32700, 400, -32600, 400, -32601, 404, HEADER_MISMATCH, 400, -32021, 400, -32022, 400);

  private final McpJsonMapper json;
  private final McpServer server;

  McpStatelessHandler(
      McpJsonMapper json, String version, String instructions, List<McpTool> tools) {
    this.json = json;
    this.server =
        McpServer.builder()
            .jsonMapper(json)
            .serverInfo(Implementation.builder("kodama", version).build())
            .instructions(instructions)
            .requestStateCodec(HmacRequestStateCodec.builder().key(key()).build())
            .feature(
                ToolsFeature.ofSync(
                    new ToolRepository(tools),
                    json,
                    McpEndpoint.NO_VALIDATION,
                    Duration.ofMinutes(5).toMillis(),
                    CacheScope.valueOf("PRIVATE")))
            .build();
  }

  /**
   * Returns a key for signing request state. The library needs one, although the tools keep no
   * state.
   */
  private static byte[] key() {
    byte[] key = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(key);
    return key;
  }

  /** The tools, which are the same for all callers with one scope. */
  private static final class ToolRepository implements McpSyncToolRepository {

    private final Map<String, McpSyncTool> tools = new LinkedHashMap<>();

    ToolRepository(List<McpTool> all) {
      for (McpTool tool : all) {
        McpSchema.Tool definition =
            McpSchema.Tool.builder(tool.name(), tool.input())
                .title(tool.title())
                .description(tool.description())
                .annotations(
                    ToolAnnotations.builder()
                        .readOnlyHint(tool.readOnly())
                        .destructiveHint(tool.destructive())
                        .idempotentHint(tool.readOnly())
                        .openWorldHint(false)
                        .build())
                .build();
        tools.put(
            tool.name(),
            McpSyncTool.of(
                definition,
                (context, request) -> {
                  Object caller = context.transportContext().get(McpEndpoint.CALLER);
                  McpTool.Result result = tool.run(caller, request.arguments());
                  return McpSyncResponse.result(
                      CallToolResult.builder()
                          .addContent(TextContent.builder(result.text()).build())
                          .isError(result.isFailure())
                          .build());
                }));
      }
    }

    @Override
    public ToolsPage list(McpRequestContext context, @Nullable String cursor) {
      return ToolsPage.of(tools.values().stream().map(McpSyncTool::definition).toList());
    }

    @Override
    public @Nullable McpSyncTool find(McpRequestContext context, String name) {
      return tools.get(name);
    }
  }

  McpResponse handle(
      McpTransportContext context, String body, UnaryOperator<@Nullable String> headers)
      throws IOException {
    return switch (JsonRpc.deserializeMessage(json, body)) {
      case JSONRPCRequest request -> {
        String mismatch = findHeaderMismatch(request, headers);
        yield mismatch == null
            ? handle(context.putAll(headerContext(headers)), request)
            : failure(
                JSONRPCResponse.error(
                    request.id(), new JSONRPCResponse.JSONRPCError(HEADER_MISMATCH, mismatch)));
      }
      case JSONRPCNotification notification -> {
        server.handleNotification(context, notification).block();
        yield McpResponse.ACCEPTED;
      }
      default -> throw new IOException("Unexpected JSON-RPC response from the client");
    };
  }

  private McpResponse handle(McpTransportContext context, JSONRPCRequest request)
      throws IOException {
    return switch (server.handleBlocking(context, request).block()) {
      case McpTransportResponse.Result result ->
          new McpResponse(200, json.writeValueAsString(result.response()));
      case McpTransportResponse.Error error -> failure(error.response());
      case null, default -> throw new IOException("Streaming responses are not supported");
    };
  }

  private McpResponse failure(JSONRPCResponse response) throws IOException {
    int status =
        response.error() == null ? 200 : STATUSES.getOrDefault(response.error().code(), 200);
    return new McpResponse(status, json.writeValueAsString(response));
  }

  private static Map<String, Object> headerContext(UnaryOperator<@Nullable String> headers) {
    return Map.of(
        McpHeaders.TRANSPORT_CONTEXT_KEY, McpHeaderDecoder.headers(new McpHeaderAccessor(headers)));
  }

  /**
   * Checks that the headers that duplicate the body, for the benefit of proxies, match it. Returns
   * the mismatch or null.
   */
  private static @Nullable String findHeaderMismatch(
      JSONRPCRequest request, UnaryOperator<@Nullable String> headers) {
    Map<?, ?> params = request.params() instanceof Map<?, ?> map ? map : Map.of();
    Map<?, ?> meta = params.get("_meta") instanceof Map<?, ?> map ? map : Map.of();
    if (!request.method().equals(headers.apply("Mcp-Method"))) {
      return "Mcp-Method does not match the method in the request body";
    }
    if (!String.valueOf(meta.get(JsonRpcEnvelope.META_VERSION))
        .equals(headers.apply(McpEndpoint.VERSION_HEADER))) {
      return McpEndpoint.VERSION_HEADER + " does not match the version in _meta";
    }
    String name = headers.apply("Mcp-Name");
    boolean isSame =
        name != null
            && String.valueOf(params.get("name")).equals(McpHeaderDecoder.decodeValue(name));
    return request.method().equals("tools/call") && !isSame
        ? "Mcp-Name does not match the tool name in the request body"
        : null;
  }
}
