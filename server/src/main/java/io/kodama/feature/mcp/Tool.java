package io.kodama.feature.mcp;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Something that an assistant can do.
 *
 * @param input the JSON Schema of its arguments
 * @param isReading whether everything stays as it is
 */
public record Tool(
    String name,
    String title,
    String description,
    Map<String, Object> input,
    boolean isReading,
    Work work) {

  Result run(Object caller, @Nullable Map<String, Object> arguments) {
    return work.run(caller, arguments == null ? Map.of() : arguments);
  }

  /** Does it; may block. */
  @FunctionalInterface
  public interface Work {

    /**
     * @param caller whatever the door was given
     */
    Result run(Object caller, Map<String, Object> arguments);
  }

  /**
   * @param text for the assistant to read, JSON mostly
   */
  public record Result(String text, boolean isFailure) {}
}
