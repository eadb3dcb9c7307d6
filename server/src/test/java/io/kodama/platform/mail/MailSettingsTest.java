package io.kodama.platform.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.app.SettingsCatalog;
import io.kodama.platform.config.ConfigException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MailSettingsTest {

  private final Map<String, String> settings =
      new HashMap<>(
          Map.of(
              "http.public-url", "https://chat.example.com",
              "mail.host", "smtp.office365.com",
              "mail.from", "chat@example.com",
              "mail.oauth.token-url", "https://login.example.com/tenant/oauth2/v2.0/token",
              "mail.oauth.client-id", "kodama",
              "mail.oauth.client-secret", "hush-hush"));

  private MailConfig load() {
    return SettingsCatalog.sources().flags(settings).load().get(MailSettings.GROUP).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "https://chat.example.com, chat.example.com",
    "https://chat.example.com.:8443, chat.example.com",
    "https://例え.example, xn--r8jz45g.example",
    "http://192.0.2.7:8080, [192.0.2.7]",
    "http://[2001:db8::7], [IPv6:2001:db8::7]",
    "http://[2001:db8::7]:8080, [IPv6:2001:db8::7]"
  })
  void shouldDeriveTheEhloNameFromThePublicUrl(String url, String name) {
    settings.put("http.public-url", url);

    assertThat(load().ehloName()).isEqualTo(name);
  }

  @Test
  void shouldPreferAnExplicitEhloName() {
    settings.put("mail.ehlo-name", "relay.example.org");

    assertThat(load().ehloName()).isEqualTo("relay.example.org");
  }

  @Test
  void shouldAuthenticateAsTheSenderUnlessAUsernameIsSet() {
    assertThat(load().username()).isEqualTo("chat@example.com");
    assertThat(load().oauth().orElseThrow().toString()).doesNotContain("hush-hush");

    settings.put("mail.username", "robot@example.com");
    assertThat(load().username()).isEqualTo("robot@example.com");
  }

  @ParameterizedTest
  @CsvSource({
    "mail.oauth.token-url, ''",
    "mail.oauth.token-url, http://login.example.com/token",
    "mail.oauth.token-url, http://localhost.example.com/token",
    "mail.oauth.token-url, https://login.example.com/{tenant}/token",
    "mail.oauth.client-id, ''",
    "mail.oauth.client-secret, ''",
    "mail.password, hush-hush",
    "mail.security, none",
    "mail.ehlo-name, two words"
  })
  void shouldReportInvalidSetting(String key, String value) {
    settings.put(key, value);

    assertThatThrownBy(this::load)
        .isInstanceOfSatisfying(
            ConfigException.class,
            e ->
                assertThat(e.problems())
                    .singleElement()
                    .asString()
                    .startsWith(key)
                    .doesNotContain("hush-hush"));
  }
}
