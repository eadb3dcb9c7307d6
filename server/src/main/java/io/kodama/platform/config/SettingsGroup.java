package io.kodama.platform.config;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Settings that a package declares for itself and reads as one value with {@link Config#get}. Every
 * group must be listed in {@code app.SettingsCatalog}.
 *
 * @param <V> the type of the value
 */
public sealed class SettingsGroup<V> extends SettingsSection permits RepeatedSettingsGroup {

  private final Function<SettingValues, V> reader;
  private final BiConsumer<Config, List<String>> validator;

  public SettingsGroup(Function<SettingValues, V> reader) {
    this(reader, (_, _) -> {});
  }

  /**
   * Creates a group that is checked against the whole configuration.
   *
   * @param validator adds problems to the list, each starting with a key and a colon
   */
  public SettingsGroup(
      Function<SettingValues, V> reader, BiConsumer<Config, List<String>> validator) {
    this.reader = reader;
    this.validator = validator;
  }

  /** Returns a group with one setting, whose value is the value of the group. */
  public static <V> SettingsGroup<V> of(
      String key, String defaultText, SettingType<V> type, String description) {
    Setting<V> setting = new Setting<>(key, defaultText, type, false, description);
    SettingsGroup<V> group = new SettingsGroup<>(values -> values.get(setting));
    group.register(setting);
    return group;
  }

  V read(SettingValues values) {
    return reader.apply(values);
  }

  void validate(Config config, List<String> problems) {
    validator.accept(config, problems);
  }
}
