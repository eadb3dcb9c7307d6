package io.kodama.platform.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The parsed values of all settings, and the problems found in them. */
final class SettingValues {

  private final Map<Setting<?>, Object> values = new HashMap<>();
  private final Set<String> invalidKeys = new HashSet<>();
  private final List<String> problems;

  /**
   * @param problems the problems found so far
   */
  SettingValues(List<String> problems) {
    this.problems = new ArrayList<>(problems);
  }

  /**
   * Parses a value. An invalid one is recorded as a problem and replaced by the default, so that
   * validation can continue.
   */
  <T> void put(Setting<T> setting, String text, String source) {
    try {
      values.put(setting, setting.parse(text, source));
    } catch (ConfigException e) {
      invalidKeys.add(setting.key());
      problems.addAll(e.problems());
      values.put(setting, setting.parse(setting.defaultText(), "the default"));
    }
  }

  @SuppressWarnings("unchecked") // a parsed value has its setting's type
  <T> T get(Setting<T> setting) {
    Object value = values.get(setting);
    if (value == null) {
      throw new IllegalStateException("no value for " + setting.key());
    }
    return (T) value;
  }

  /**
   * Builds a result from all values.
   *
   * @throws ConfigException listing every problem with individual values and with their combination
   */
  <T> T build(Function<SettingValues, T> builder) {
    try {
      T result = builder.apply(this);
      if (problems.isEmpty()) {
        return result;
      }
    } catch (ConfigException e) {
      e.problems().forEach(this::reject);
    }
    throw new ConfigException(problems);
  }

  /**
   * Records a conflict between settings, unless it is caused by a default that replaced an invalid
   * value.
   *
   * @param problem starts with a key and a colon
   */
  void reject(String problem) {
    boolean isConsequence =
        invalidKeys.contains(problem.substring(0, Math.max(0, problem.indexOf(':'))))
            || invalidKeys.contains(ProcessSettings.COMPOSITION.key());
    if (!isConsequence) {
      problems.add(problem);
    }
  }
}
