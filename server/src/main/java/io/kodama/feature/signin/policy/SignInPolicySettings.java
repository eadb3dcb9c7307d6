package io.kodama.feature.signin.policy;

import io.kodama.feature.signin.policy.SignInPolicy.TwoFactorScope;
import io.kodama.model.UserId;
import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingType;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The settings of the {@link SignInPolicy}. */
public final class SignInPolicySettings {

  public static final SettingsGroup<SignInPolicy> GROUP =
      new SettingsGroup<>(SignInPolicySettings::read).runtime();

  private static final Setting<Boolean> SSO_ONLY =
      GROUP.failClosed(
          "true",
          GROUP.add(
              "sign-in.sso-only",
              "false",
              SettingType.flag(),
              "Requires single sign-on. Passwords, LDAP passwords and passkeys stop working, and their sessions end."));
  private static final Setting<Boolean> EXEMPT_GUESTS =
      GROUP.failClosed(
          "false",
          GROUP.add(
              "sign-in.exempt-guests",
              "true",
              SettingType.flag(),
              "Exempts guests from sign-in.sso-only, because the identity provider rarely knows them."));
  private static final Setting<List<UserId>> EMERGENCY_ADMINS =
      GROUP.add(
          "sign-in.emergency-admins",
          "",
          new SettingType<>(
              "a list of numeric user IDs, not usernames", SignInPolicySettings::parseUserIds),
          "The administrators who are exempt from sign-in.sso-only, for an outage of the identity provider.");
  private static final Setting<Boolean> SSO_REGISTRATION =
      GROUP.add(
          "sign-in.sso-registration",
          "false",
          SettingType.flag(),
          "Lets every user whom an identity provider accepts create an account, even if registration is closed or needs an invitation.");
  private static final Setting<TwoFactorScope> REQUIRE_TWO_FACTOR =
      GROUP.failClosed(
          "everyone",
          GROUP.add(
              "sign-in.require-two-factor",
              "none",
              SettingType.oneOf(TwoFactorScope.class),
              "Who needs an authenticator app or a passkey, unless they use single sign-on. `admins` includes user managers."));
  private static final Setting<Optional<Duration>> MAX_SESSION_AGE =
      GROUP.failClosed(
          "12h",
          GROUP.add(
              "sign-in.max-session-age",
              "",
              SettingType.optional(SettingType.duration("1m", "400d")),
              "The time after a sign-in at which the session and the tokens that it created end, even while in use. Empty for no limit."));
  private static final Setting<Integer> MIN_PASSWORD_LENGTH =
      GROUP.failClosed(
          "15",
          GROUP.add(
              "sign-in.min-password-length",
              "8",
              SettingType.integer(8, 128),
              "The minimum number of characters in a new password. Existing passwords keep working."));

  private SignInPolicySettings() {}

  private static List<UserId> parseUserIds(String text) {
    return SettingType.stringList().parser().apply(text).stream()
        .map(id -> UserId.parse(id).orElseThrow(IllegalArgumentException::new))
        .toList();
  }

  private static SignInPolicy read(SettingValues values) {
    return new SignInPolicy(
        values.get(SSO_ONLY),
        values.get(EXEMPT_GUESTS),
        values.get(EMERGENCY_ADMINS),
        values.get(SSO_REGISTRATION),
        values.get(REQUIRE_TWO_FACTOR),
        values.get(MAX_SESSION_AGE),
        values.get(MIN_PASSWORD_LENGTH));
  }
}
