package io.kodama.platform.config;

import static io.kodama.platform.config.ValueType.text;

import java.util.ArrayList;
import java.util.List;

/** The settings of one topic, in the order in which the documentation lists them. */
final class Section {

  private final List<Setting<?>> settings = new ArrayList<>();

  <T> Setting<T> add(String key, String defaultText, ValueType<T> type, String reason) {
    return register(new Setting<>(key, defaultText, type, false, reason));
  }

  /** Adds a setting whose value must never be shown. */
  <T> Setting<T> secret(String key, String defaultText, ValueType<T> type, String reason) {
    return register(new Setting<>(key, defaultText, type, true, reason));
  }

  Setting<String> secret(String key, String defaultText, String reason) {
    return secret(key, defaultText, text(), reason);
  }

  List<Setting<?>> settings() {
    return List.copyOf(settings);
  }

  private <T> Setting<T> register(Setting<T> setting) {
    settings.add(setting);
    return setting;
  }
}
