package io.kodama.feature.mcp;

import java.util.HashMap;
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

  /**
   * Treats a null or empty argument as omitted, because language models often fill in every one.
   */
  Result run(Object caller, @Nullable Map<String, Object> arguments) {
    Map<String, Object> given = new HashMap<>(arguments == null ? Map.of() : arguments);
    given.values().removeIf(value -> value == null || value.equals(""));
    // In JSON Schema, 5.0 is an integer.
    given.replaceAll(
        (_, value) ->
            value instanceof Double number && number % 1 == 0 ? number.longValue() : value);
    return handler.run(caller, given);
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
