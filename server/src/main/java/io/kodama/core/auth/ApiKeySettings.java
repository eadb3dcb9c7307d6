package io.kodama.core.auth;

import io.kodama.platform.config.SettingType;
import io.kodama.platform.config.SettingsGroup;
import java.time.Duration;
import java.util.Optional;

/** The policy for stored API keys. */
public final class ApiKeySettings {

  public static final int MAX_DAYS = 3650;

  /** The format and bounds of a key's lifetime. */
  public static final SettingType<Duration> LIFETIME = SettingType.duration("1s", MAX_DAYS + "d");

  public static final SettingsGroup<Optional<Duration>> MAX_LIFETIME =
      SettingsGroup.of(
              "api-keys.max-lifetime",
              "",
              SettingType.optional(LIFETIME),
              "How long an API key is valid after its creation, such as 365d. Older keys expire immediately and permanently. If empty, there is no limit. It does not apply to the key in `api-key`.")
          .runtime();

  private ApiKeySettings() {}
}
