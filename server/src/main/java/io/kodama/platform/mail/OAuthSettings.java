package io.kodama.platform.mail;

import static io.kodama.platform.config.SettingType.optional;
import static io.kodama.platform.config.SettingType.text;

import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingType;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The settings below {@code PREFIX.oauth}, with which an SMTP or IMAP client uses XOAUTH2. */
public final class OAuthSettings {

  private static final Pattern LOOPBACK =
      Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[::1\\]");

  private final String prefix;
  private final Setting<String> host;
  private final Setting<MailConfig.Security> security;
  private final Setting<String> password;
  private final Setting<Optional<URI>> tokenUrl;
  private final Setting<String> clientId;
  private final Setting<String> clientSecret;
  private final Setting<String> scope;

  /**
   * Adds the settings to a group.
   *
   * @param addressKey the setting that replaces an empty username
   */
  public OAuthSettings(
      SettingsGroup<?> group,
      String prefix,
      String addressKey,
      Setting<String> host,
      Setting<Integer> port,
      Setting<MailConfig.Security> security,
      Setting<String> password) {
    this.prefix = prefix;
    this.host = host;
    this.security = security;
    this.password = password;
    tokenUrl =
        group.add(
            prefix + ".oauth.token-url",
            "",
            optional(secureUrl()),
            "The OAuth 2.0 token endpoint. When set, the server authenticates with XOAUTH2 instead"
                + " of a password, as %s.username or, if that is empty, as %s."
                    .formatted(prefix, addressKey));
    clientId =
        group.add(prefix + ".oauth.client-id", "", text(), "The OAuth client (application) ID.");
    clientSecret =
        group.secretFor(
            prefix + ".oauth.client-secret",
            List.of(tokenUrl, host, port, security),
            "The OAuth client secret.");
    scope =
        group.add(
            prefix + ".oauth.scope",
            "https://outlook.office365.com/.default",
            text(),
            "The OAuth scopes to request, separated by spaces. The default is for Microsoft 365.");
  }

  /** Returns empty for authentication with a password. */
  public Optional<MailConfig.OAuth> read(SettingValues v) {
    if (v.get(tokenUrl).isEmpty()) {
      if (!v.get(clientId).isEmpty() || !v.get(clientSecret).isEmpty()) {
        v.reject(tokenUrl.key() + ": required when other " + prefix + ".oauth settings are set");
      }
      return Optional.empty();
    }
    for (Setting<String> required : List.of(clientId, clientSecret)) {
      if (v.get(required).isBlank()) {
        v.reject(required.key() + ": required when " + tokenUrl.key() + " is set");
      }
    }
    if (!v.get(password).isEmpty()) {
      v.reject(password.key() + ": cannot be combined with " + tokenUrl.key() + "; remove one");
    }
    if (v.get(security) == MailConfig.Security.NONE && !LOOPBACK.matcher(v.get(host)).matches()) {
      v.reject(security.key() + ": none would expose the OAuth token; use starttls or tls");
    }
    return v.get(tokenUrl)
        .map(url -> new MailConfig.OAuth(url, v.get(clientId), v.get(clientSecret), v.get(scope)));
  }

  private static SettingType<URI> secureUrl() {
    return new SettingType<>(
        "an https URL",
        text -> {
          URI url = URI.create(text);
          String host = url.getHost();
          boolean secure =
              host != null
                  && ("https".equals(url.getScheme())
                      || ("http".equals(url.getScheme()) && LOOPBACK.matcher(host).matches()));
          if (!secure || url.getPort() > 65535) {
            throw new IllegalArgumentException();
          }
          return url;
        });
  }
}
