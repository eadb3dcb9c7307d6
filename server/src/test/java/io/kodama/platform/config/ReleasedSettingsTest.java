package io.kodama.platform.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.SettingsCatalog;
import io.kodama.releases.CompatibilityList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Checks that every setting of every release keeps its key, flag, environment variable and default,
 * and still accepts its range limits or keywords.
 */
class ReleasedSettingsTest {

  private static final String DEFAULT = "default";
  private static final String ACCEPTS = "takes ";
  private static final String VARIABLE = "variable ";
  private static final String EMPTY_VALUE = "\"\"";
  private static final String REJECTED = "refused";

  private final Map<String, Setting<?>> settings =
      SettingsCatalog.all().stream().collect(Collectors.toMap(Setting::key, setting -> setting));

  @Test
  void shouldKeepAllReleasedSettings() {
    SortedMap<String, List<String>> current = new TreeMap<>();
    settings.forEach((key, setting) -> current.put(key, lines(setting)));

    CompatibilityList.assertCompatible("settings.txt", current, this::violations);
  }

  private static List<String> lines(Setting<?> setting) {
    List<String> lines = new ArrayList<>();
    lines.add(DEFAULT + " " + read(setting, setting.defaultText()));
    lines.add(VARIABLE + setting.variable());
    if (setting.secret()) {
      lines.add(VARIABLE + setting.variable() + "_FILE");
    }
    if (read(setting, "to").equals(REJECTED)) { // Otherwise the setting accepts any text.
      Arrays.stream(setting.allowed().split("[ ,()]+"))
          .map(word -> read(setting, word))
          .filter(meaning -> !meaning.equals(REJECTED))
          .forEach(meaning -> lines.add(ACCEPTS + meaning));
    }
    return lines;
  }

  /** Returns a value followed by its parsed form, such as {@code 60s (PT1M)}. */
  private static String read(Setting<?> setting, String text) {
    try {
      Object value = setting.parse(text, "a test");
      return "%s (%s)".formatted(text.isEmpty() ? EMPTY_VALUE : text, value);
    } catch (ConfigException e) {
      return REJECTED;
    }
  }

  private List<String> violations(String key, List<String> released, List<String> now) {
    List<String> violations = new ArrayList<>();
    for (String line : released) {
      boolean kept =
          line.startsWith(ACCEPTS)
              ? accepts(key, line.substring(ACCEPTS.length()))
              : line.startsWith(DEFAULT)
                  ? meaning(line).equals(meaning(now.getFirst()))
                  : now.contains(line);
      if (!kept) {
        violations.add(line + " (today: " + String.join(", ", now) + ")");
      }
    }
    return violations;
  }

  private boolean accepts(String key, String valueAndMeaning) {
    String text = valueAndMeaning.substring(0, valueAndMeaning.indexOf(" ("));
    return read(Objects.requireNonNull(settings.get(key)), text).equals(valueAndMeaning);
  }

  private static String meaning(String line) {
    return line.substring(line.indexOf(" ("));
  }

  @Test
  void shouldRecognizeEveryEnvironmentVariable() {
    ConfigSources sources = SettingsCatalog.sources();
    Map<String, String> environment =
        SettingsCatalog.all().stream()
            .collect(Collectors.toMap(Setting::variable, Setting::defaultText));

    sources.environment(environment).load();

    assertThat(sources.warnings()).isEmpty();
  }
}
