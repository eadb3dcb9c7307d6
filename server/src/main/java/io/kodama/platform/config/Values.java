package io.kodama.platform.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** What every setting was given, as its type reads it, and everything that is wrong with that. */
final class Values {

  private final Map<Setting<?>, Object> values = new HashMap<>();
  private final Set<String> wrong = new HashSet<>();
  private final List<String> problems;

  /**
   * @param problems that are known already
   */
  Values(List<String> problems) {
    this.problems = new ArrayList<>(problems);
  }

  /** What cannot be read is a problem, and the default stands in for it until all are known. */
  <T> void put(Setting<T> setting, String text, String source) {
    try {
      values.put(setting, setting.parse(text, source));
    } catch (ConfigException e) {
      wrong.add(setting.key());
      problems.addAll(e.problems());
      values.put(setting, setting.parse(setting.defaultText(), "the default"));
    }
  }

  @SuppressWarnings("unchecked") // what a setting parsed has the setting's type
  <T> T get(Setting<T> setting) {
    Object value = values.get(setting);
    if (value == null) {
      throw new IllegalStateException("no value for " + setting.key());
    }
    return (T) value;
  }

  /**
   * Makes something of all values.
   *
   * @throws ConfigException naming everything that is wrong, with single values and with these
   *     together
   */
  <T> T together(Function<Values, T> maker) {
    try {
      T made = maker.apply(this);
      if (problems.isEmpty()) {
        return made;
      }
    } catch (ConfigException e) {
      e.problems().forEach(this::refuse);
    }
    throw new ConfigException(problems);
  }

  /**
   * Adds what does not go together, unless it only looks so because a default stands in for a wrong
   * value.
   *
   * @param problem begins with a key and a colon
   */
  void refuse(String problem) {
    boolean follows =
        wrong.contains(problem.substring(0, Math.max(0, problem.indexOf(':'))))
            || wrong.contains(ProcessSettings.COMPOSITION.key());
    if (!follows) {
      problems.add(problem);
    }
  }
}
