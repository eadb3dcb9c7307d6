package io.kodama.feature.scheduled;

import io.kodama.feature.scheduled.repeat.DaysOff;
import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingType;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;

/** The setting that lists the team's days off. */
public final class DaysOffSettings {

  public static final SettingsGroup<DaysOff> GROUP =
      new SettingsGroup<>(DaysOffSettings::read).runtime();

  private static final Setting<String> DAYS_OFF =
      GROUP.add(
          "calendar.days-off",
          "",
          SettingType.text(),
          "The holidays and other days off that repeating messages observe. Each line has a date such as `2027-01-01` or a range such as `2027-12-29..2028-01-03`, and may have a name.");

  private DaysOffSettings() {}

  /** Parses here, because the error of a {@link SettingType} would repeat the whole list. */
  private static DaysOff read(SettingValues values) {
    try {
      return DaysOff.parse(values.get(DAYS_OFF));
    } catch (IllegalArgumentException e) {
      throw new ConfigException(DAYS_OFF.key() + ": " + e.getMessage(), e);
    }
  }
}
