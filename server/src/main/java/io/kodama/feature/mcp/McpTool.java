package io.kodama.feature.mcp;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiJson;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A tool that an MCP client can call.
 *
 * @param input the JSON Schema of its arguments
 * @param readOnly whether the tool is read-only
 * @param destructive whether the tool replaces content
 */
public record McpTool(
    String name,
    String title,
    String description,
    Map<String, Object> input,
    boolean readOnly,
    boolean destructive,
    Handler handler) {

  McpTool(
      String name,
      String title,
      String description,
      Map<String, Object> input,
      boolean readOnly,
      Handler handler) {
    this(name, title, description, input, readOnly, false, handler);
  }

  Result run(Object caller, @Nullable Map<String, Object> arguments) {
    Map<String, Object> given = normalize(arguments == null ? Map.of() : arguments);
    for (var argument : given.entrySet()) {
      if (!hasDeclaredType(argument.getKey(), argument.getValue())) {
        String detail = argument.getKey() + " has the wrong type. See the tool's input schema.";
        return new Result(
            new String(
                ApiJson.write(
                    Objects.requireNonNull(ApiException.invalid(detail).toResponse().body())),
                StandardCharsets.UTF_8),
            true);
      }
    }
    return handler.run(caller, given);
  }

  /**
   * Treats a null or empty argument as omitted, because language models often fill in every one.
   */
  private static Map<String, Object> normalize(Map<?, ?> arguments) {
    Map<String, Object> given = new HashMap<>();
    for (var argument : arguments.entrySet()) {
      Object value =
          switch (argument.getValue()) {
            case null -> "";
            case Map<?, ?> fields -> normalize(fields);
            // In JSON Schema, 5.0 is an integer.
            case Double number when number % 1 == 0 -> Long.valueOf(number.longValue());
            case Object other -> other;
          };
      if (!List.of("", List.of(), Map.of()).contains(value)) {
        given.put(argument.getKey().toString(), value);
      }
    }
    return given;
  }

  /** The HTTP API checks the values, but would read a list or an object in a query as its text. */
  private boolean hasDeclaredType(String argument, Object value) {
    if (!(input.get("properties") instanceof Map<?, ?> properties
        && properties.get(argument) instanceof Map<?, ?> property)) {
      return true;
    }
    return switch (String.valueOf(property.get("type"))) {
      case "object" -> value instanceof Map<?, ?>;
      case "boolean" -> value instanceof Boolean;
      default -> value instanceof String || value instanceof Number;
    };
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
