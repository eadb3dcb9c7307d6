package io.kodama.platform.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Thrown for invalid settings. Each problem states the key, the value, its source and the allowed
 * values.
 */
public final class ConfigException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final List<String> problems;

  public ConfigException(List<String> problems) {
    super(String.join("\n", problems));
    this.problems = List.copyOf(problems);
  }

  public ConfigException(String problem, @Nullable Throwable cause) {
    super(problem, cause);
    this.problems = List.of(problem);
  }

  /** Returns at least one problem, each a single sentence. */
  public List<String> problems() {
    return problems;
  }
}
