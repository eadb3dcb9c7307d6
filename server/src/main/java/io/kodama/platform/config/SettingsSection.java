package io.kodama.platform.config;

import static io.kodama.platform.config.SettingType.text;

import java.util.ArrayList;
import java.util.List;

/**
 * The settings of one topic, in the order in which the documentation lists them. Add settings only
 * while the declaring class is initialized.
 */
public sealed class SettingsSection permits SettingsGroup {

  private final List<Setting<?>> settings = new ArrayList<>();
  private final List<Setting<?>> clusterOnly = new ArrayList<>();

  public <T> Setting<T> add(
      String key, String defaultText, SettingType<T> type, String description) {
    return register(new Setting<>(key, defaultText, type, false, description));
  }

  /** Adds a setting whose value must never be shown. */
  public <T> Setting<T> secret(
      String key, String defaultText, SettingType<T> type, String description) {
    return register(new Setting<>(key, defaultText, type, true, description));
  }

  public Setting<String> secret(String key, String defaultText, String description) {
    return secret(key, defaultText, text(), description);
  }

  /** Marks the address of a service, which is an error on a server that does not use it. */
  public <T> Setting<T> clusterOnly(Setting<T> setting) {
    clusterOnly.add(setting);
    return setting;
  }

  List<Setting<?>> clusterOnlySettings() {
    return List.copyOf(clusterOnly);
  }

  public List<Setting<?>> settings() {
    return List.copyOf(settings);
  }

  <T> Setting<T> register(Setting<T> setting) {
    settings.add(setting);
    return setting;
  }
}
