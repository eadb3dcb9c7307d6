package io.kodama.platform.telemetry;

import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingType;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;
import org.slf4j.event.Level;

/** The settings that select what the server logs. */
public final class LogSettings {

  /** The logger of audit entries, to which {@link #LEVEL} does not apply. */
  public static final String AUDIT_LOGGER = "io.kodama.audit";

  public static final SettingsGroup<Level> LEVEL =
      SettingsGroup.of(
          "log.level",
          "info",
          SettingType.oneOf(Level.class),
          "The lowest level that Kodama logs. Libraries log at most warnings and errors, because their debug output can contain secrets.");

  public static final SettingsGroup<Boolean> AUDIT =
      new SettingsGroup<>(LogSettings::readAudit).runtime();

  private static final Setting<Boolean> AUDIT_ENABLED =
      AUDIT.failClosed(
          "true",
          AUDIT.add(
              "log.audit",
              "false",
              SettingType.flag(),
              "Whether audit entries are also written to the server log as JSON, for a log collector or SIEM."));

  private LogSettings() {}

  private static Boolean readAudit(SettingValues values) {
    return values.get(AUDIT_ENABLED);
  }
}
