package io.kodama.platform.config;

import static io.kodama.platform.config.SettingType.duration;
import static io.kodama.platform.config.SettingType.path;
import static io.kodama.platform.config.SettingType.stringList;

import io.kodama.model.UsernameSyntax;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Settings for accounts, tokens and keys. */
public final class AuthSettings {

  public static final SettingsSection SECTION = new SettingsSection();

  static final Setting<Path> KEY_FILE =
      SECTION.add(
          "auth.key-file",
          "",
          path(),
          "The file with the token signing keys (a JWK set), created on first start. Defaults to"
              + " keys.json in data.dir. All processes of a cluster need the same keys.");
  static final Setting<Duration> ACCESS_TTL =
      SECTION.add(
          "auth.access-ttl",
          "1h",
          duration("10s", "1d"),
          "Lifetime of an access token. An open connection is closed when its token expires, unless"
              + " the client renews it.");
  static final Setting<Duration> REFRESH_TTL =
      SECTION.add(
          "auth.refresh-ttl",
          "30d",
          duration("1m", "400d"),
          "Lifetime of a refresh token: how long a session lasts without being used.");
  static final Setting<String> API_KEY =
      SECTION.secret(
          "api-key",
          "",
          "An API key for an application's backend, in addition to those created with `kodama"
              + " apikey`.");
  static final Setting<List<String>> ADMINS =
      SECTION.add(
          "auth.admins",
          "",
          new SettingType<>("a list of usernames", AuthSettings::usernames),
          "Accounts that are made administrators at each start. An account that takes a name after"
              + " it was listed is promoted only if an administrator created it.");

  private AuthSettings() {}

  private static List<String> usernames(String text) {
    return stringList().parser().apply(text).stream()
        .map(name -> UsernameSyntax.parse(name).orElseThrow(IllegalArgumentException::new))
        .toList();
  }

  static AuthConfig read(SettingValues v) {
    String apiKey = v.get(API_KEY);
    int rooms = v.get(LimitSettings.ROOMS);
    return new AuthConfig(
        v.findPath(KEY_FILE).orElse(v.dataDir().resolve("keys.json")),
        v.get(ACCESS_TTL),
        v.get(REFRESH_TTL),
        apiKey.isEmpty() ? Optional.empty() : Optional.of(apiKey),
        v.get(ADMINS),
        Rate.perMinute(v.get(LimitSettings.LOGIN), v.get(LimitSettings.LOGIN_BURST)),
        Rate.perDay(rooms, rooms));
  }
}
