package io.kodama.core.auth;

import io.kodama.platform.config.SettingType;
import io.kodama.platform.config.SettingsGroup;
import java.text.Normalizer;
import java.time.Duration;
import java.util.Locale;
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
              SettingType.optional(
                  new SettingType<>(
                      "1s to " + MAX_DAYS + "d (s, min, h, d)", ApiKeySettings::parseLimit)),
              "How long an API key is valid after its creation, such as 365d. Older keys expire immediately and permanently. If empty, there is no limit. It does not apply to the key in `api-key`.")
          .runtime();

  private ApiKeySettings() {}

  /** Rejects the unit "m": if 6m was meant as months, every key would expire permanently. */
  private static Duration parseLimit(String text) {
    if (Normalizer.normalize(text, Normalizer.Form.NFKC)
        .strip()
        .toLowerCase(Locale.ROOT)
        .endsWith("m")) {
      throw new IllegalArgumentException("ambiguous unit");
    }
    return LIFETIME.parser().apply(text);
  }
}
