package io.kodama.platform.config;

import static io.kodama.platform.config.SettingType.text;

import java.util.ArrayList;
import java.util.List;

/** The settings of one topic, in the order in which the documentation lists them. */
final class SettingsSection {

  private final List<Setting<?>> settings = new ArrayList<>();

  <T> Setting<T> add(String key, String defaultText, SettingType<T> type, String description) {
    return register(new Setting<>(key, defaultText, type, false, description));
  }

  /** Adds a setting whose value must never be shown. */
  <T> Setting<T> secret(String key, String defaultText, SettingType<T> type, String description) {
    return register(new Setting<>(key, defaultText, type, true, description));
  }

  Setting<String> secret(String key, String defaultText, String description) {
    return secret(key, defaultText, text(), description);
  }

  List<Setting<?>> settings() {
    return List.copyOf(settings);
  }

  private <T> Setting<T> register(Setting<T> setting) {
    settings.add(setting);
    return setting;
  }
}
