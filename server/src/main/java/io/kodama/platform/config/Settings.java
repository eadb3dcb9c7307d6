package io.kodama.platform.config;

import java.util.List;
import java.util.stream.Stream;

/**
 * Everything that can be set: each {@code …Settings} is the one owner of its keys, defaults, bounds
 * and reasons.
 */
public final class Settings {

  private Settings() {}

  /** All settings, in the order in which the documentation lists them. */
  public static List<Setting<?>> all() {
    return Stream.of(
            ProcessSettings.SECTION,
            BackupSettings.SECTION,
            FileSettings.SECTION,
            HttpSettings.SECTION,
            ServiceSettings.SECTION,
            CassandraSettings.SECTION,
            IngestSettings.SECTION,
            GatewaySettings.SECTION,
            LiveSettings.SECTION,
            PushSettings.SECTION,
            AuthSettings.SECTION,
            LimitSettings.SECTION,
            MailSettings.SECTION,
            TeamSettings.SECTION)
        .<Setting<?>>flatMap(section -> section.settings().stream())
        .toList();
  }

  /** The same and, by way of example, those of which there may be several, as {@code ID} here. */
  static List<Setting<?>> described() {
    return Stream.concat(all().stream(), new ProviderSettings("ID").all().stream()).toList();
  }
}
