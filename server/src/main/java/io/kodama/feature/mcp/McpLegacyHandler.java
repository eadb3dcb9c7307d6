package io.kodama.feature.mcp;

import io.kodama.feature.mcp.McpEndpoint.McpResponse;
import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.server.McpServer;
import io.modelcontextprotocol.server.McpStatelessServerHandler;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import io.modelcontextprotocol.spec.McpSchema.ErrorCodes;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCNotification;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCRequest;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCResponse;
import io.modelcontextprotocol.spec.McpSchema.ServerCapabilities;
import io.modelcontextprotocol.spec.McpSchema.ToolAnnotations;
import io.modelcontextprotocol.spec.McpStatelessServerTransport;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Handles protocol revisions up to November 2025, without sessions. */
final class McpLegacyHandler {

  private static final Map<String, Class<?>> REQUIRED_PARAMS =
      Map.of(
          McpSchema.METHOD_INITIALIZE,
          McpSchema.InitializeRequest.class,
          McpSchema.METHOD_TOOLS_CALL,
          McpSchema.CallToolRequest.class);

  private final McpJsonMapper json;
  private final McpStatelessServerHandler handler;

  McpLegacyHandler(McpJsonMapper json, String version, String instructions, List<McpTool> tools) {
    this.json = json;
    CapturingTransport transport = new CapturingTransport();
    var server =
        McpServer.sync(transport)
            .immediateExecution(true) // the request thread has the cancellation
            .jsonMapper(json)
            .jsonSchemaValidator(McpEndpoint.NO_VALIDATION)
            .validateToolInputs(false)
            .serverInfo("kodama", version)
            .instructions(instructions)
            .capabilities(ServerCapabilities.builder().tools(false).build());
    for (McpTool tool : tools) {
      server.toolCall(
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
              .build(),
          (context, request) -> {
            McpTool.Result result = tool.run(context.get(McpEndpoint.CALLER), request.arguments());
            return CallToolResult.builder()
                .addTextContent(result.text())
                .isError(result.isFailure())
                .build();
          });
    }
    server.build();
    this.handler = Objects.requireNonNull(transport.handler);
  }

  /**
   * A transport that only captures the server's handler, so that HTTP requests can be passed to it.
   */
  private static final class CapturingTransport implements McpStatelessServerTransport {

    private @Nullable McpStatelessServerHandler handler;

    @Override
    public void setMcpHandler(McpStatelessServerHandler newHandler) {
      handler = newHandler;
    }

    @Override
    public Mono<Void> closeGracefully() {
      return Mono.empty();
    }
  }

  McpResponse handle(McpTransportContext context, String body) throws IOException {
    return switch (McpSchema.deserializeJsonRpcMessage(json, body)) {
      case JSONRPCRequest request ->
          new McpResponse(200, json.writeValueAsString(respond(context, request)));
      case JSONRPCNotification notification -> {
        handler.handleNotification(context, notification).block();
        yield McpResponse.ACCEPTED;
      }
      default -> McpResponse.ACCEPTED;
    };
  }

  private @Nullable JSONRPCResponse respond(McpTransportContext context, JSONRPCRequest request) {
    if (hasValidParams(request)) {
      return handler.handleRequest(context, request).block();
    }
    String message = "params is missing or does not match the schema of " + request.method() + ".";
    return JSONRPCResponse.error(
        request.id(), new JSONRPCResponse.JSONRPCError(ErrorCodes.INVALID_PARAMS, message));
  }

  /** The library throws on malformed parameters, or reports them as an internal error. */
  private boolean hasValidParams(JSONRPCRequest request) {
    Class<?> type = REQUIRED_PARAMS.get(request.method());
    try {
      return type == null
          || (request.params() != null && json.convertValue(request.params(), type) != null);
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
