package io.kodama.platform.config;

import java.util.List;
import java.util.stream.Stream;

/**
 * The catalog of all settings. Each {@code …Settings} class is the single definition of its keys,
 * defaults, bounds and descriptions.
 */
public final class SettingsCatalog {

  private SettingsCatalog() {}

  /** Returns all settings, in the order in which the documentation lists them. */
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

  /** Returns all settings, plus those of an example identity provider with the id {@code ID}. */
  static List<Setting<?>> documented() {
    return Stream.concat(all().stream(), new OpenIdProviderSettings("ID").all().stream()).toList();
  }
}
