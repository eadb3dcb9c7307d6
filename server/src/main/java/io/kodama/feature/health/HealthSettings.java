package io.kodama.feature.health;

import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingType;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;

/** Settings for the health checks. */
public final class HealthSettings {

  /** Whether administrators are notified. */
  public static final SettingsGroup<Boolean> GROUP = new SettingsGroup<>(HealthSettings::read);

  private static final Setting<Boolean> NOTIFY =
      GROUP.add(
          "health.notify",
          "true",
          SettingType.flag(),
          "Whether administrators receive a direct message and an email when a health check finds a problem, and when the problem ends. The checks run in either case.");

  private HealthSettings() {}

  private static Boolean read(SettingValues v) {
    return v.get(NOTIFY);
  }
}
