package io.kodama.feature.mcp;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A tool that an MCP client can call.
 *
 * @param input the JSON Schema of its arguments
 * @param readOnly whether the tool is read-only
 */
public record McpTool(
    String name,
    String title,
    String description,
    Map<String, Object> input,
    boolean readOnly,
    Handler handler) {

  Result run(Object caller, @Nullable Map<String, Object> arguments) {
    return handler.run(caller, arguments == null ? Map.of() : arguments);
  }

  /** The implementation of a tool. May block. */
  @FunctionalInterface
  interface Handler {

    /**
     * @param caller the object passed to {@link McpEndpoint#handle}
     */
    Result run(Object caller, Map<String, Object> arguments);
  }

  /**
   * @param text the output for the MCP client, usually JSON
   */
  public record Result(String text, boolean isFailure) {}
}
