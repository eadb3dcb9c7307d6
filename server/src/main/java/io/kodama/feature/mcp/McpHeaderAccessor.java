package io.kodama.feature.mcp;

import io.modelcontextprotocol.server.transport.HeaderAccessor;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Exposes the MCP headers that duplicate fields of the request body. */
record McpHeaderAccessor(UnaryOperator<@Nullable String> headers) implements HeaderAccessor {

  private static final List<String> NAMES =
      List.of("Mcp-Method", "Mcp-Name", McpEndpoint.VERSION_HEADER);

  @Override
  public List<String> getHeader(String name) {
    String value = headers.apply(name);
    return value == null ? List.of() : List.of(value);
  }

  @Override
  public List<String> getHeaderNames() {
    return NAMES.stream().filter(name -> headers.apply(name) != null).toList();
  }
}
