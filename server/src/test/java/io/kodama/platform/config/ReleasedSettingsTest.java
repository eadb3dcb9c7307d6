package io.kodama.platform.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.releases.ReleaseList;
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
  private static final String TAKES = "takes ";
  private static final String VARIABLE = "variable ";
  private static final String NOTHING = "\"\"";
  private static final String REFUSED = "refused";

  private final Map<String, Setting<?>> settings =
      Settings.all().stream().collect(Collectors.toMap(Setting::key, setting -> setting));

  @Test
  void shouldStillHaveEverySetting() {
    SortedMap<String, List<String>> today = new TreeMap<>();
    settings.forEach((key, setting) -> today.put(key, lines(setting)));

    ReleaseList.assertKept("settings.txt", today, this::faults);
  }

  private static List<String> lines(Setting<?> setting) {
    List<String> lines = new ArrayList<>();
    lines.add(DEFAULT + " " + read(setting, setting.defaultText()));
    lines.add(VARIABLE + setting.variable());
    if (setting.secret()) {
      lines.add(VARIABLE + setting.variable() + "_FILE");
    }
    if (read(setting, "to").equals(REFUSED)) { // Otherwise the setting accepts any text.
      Arrays.stream(setting.allowed().split("[ ,()]+"))
          .map(word -> read(setting, word))
          .filter(meaning -> !meaning.equals(REFUSED))
          .forEach(meaning -> lines.add(TAKES + meaning));
    }
    return lines;
  }

  /** Returns a value followed by its parsed form, such as {@code 60s (PT1M)}. */
  private static String read(Setting<?> setting, String text) {
    try {
      Object value = setting.parse(text, "a test");
      return "%s (%s)".formatted(text.isEmpty() ? NOTHING : text, value);
    } catch (ConfigException e) {
      return REFUSED;
    }
  }

  private List<String> faults(String key, List<String> then, List<String> now) {
    List<String> faults = new ArrayList<>();
    for (String line : then) {
      boolean kept =
          line.startsWith(TAKES)
              ? takes(key, line.substring(TAKES.length()))
              : line.startsWith(DEFAULT)
                  ? meaning(line).equals(meaning(now.getFirst()))
                  : now.contains(line);
      if (!kept) {
        faults.add(line + " (today: " + String.join(", ", now) + ")");
      }
    }
    return faults;
  }

  private boolean takes(String key, String valueAndMeaning) {
    String text = valueAndMeaning.substring(0, valueAndMeaning.indexOf(" ("));
    return read(Objects.requireNonNull(settings.get(key)), text).equals(valueAndMeaning);
  }

  private static String meaning(String line) {
    return line.substring(line.indexOf(" ("));
  }

  @Test
  void shouldKnowEveryVariable() {
    ConfigSources sources = new ConfigSources();
    Map<String, String> environment =
        Settings.all().stream().collect(Collectors.toMap(Setting::variable, Setting::defaultText));

    sources.environment(environment).load();

    assertThat(sources.warnings()).isEmpty();
  }
}
