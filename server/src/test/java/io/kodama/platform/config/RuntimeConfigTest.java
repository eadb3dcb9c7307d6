package io.kodama.platform.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.app.SettingsCatalog;
import io.kodama.core.permissions.PermissionSettings;
import io.kodama.feature.signin.oidc.OpenIdProviderConfig;
import io.kodama.feature.signin.oidc.OpenIdProviderSettings;
import io.kodama.platform.config.RuntimeConfig.Stored;
import io.kodama.platform.mail.MailConfig;
import io.kodama.platform.mail.MailSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how stored values combine with the configuration file, and how they are declared. */
class RuntimeConfigTest {
  private static final Map<String, String> MAIL =
      Map.of(
          "mail.host", "smtp.example", "mail.from", "a@chat.example", "mail.password", "hunter2");
  private static final Map<String, String> LDAP =
      Map.of(
          "ldap.url",
          "ldap://dc.example",
          "ldap.base-dn",
          "dc=x",
          "ldap.bind-dn",
          "cn=x",
          "ldap.bind-password",
          "hunter2");
  private static final Map<String, String> SSO =
      Map.of(
          "openid.a.issuer",
          "https://id.example",
          "openid.a.client-id",
          "x",
          "openid.a.client-secret",
          "hunter2");

  /** Settings whose default is as strict as any other value, or that restrict nothing. */
  private static final Set<String> NEED_NO_FALLBACK =
      Set.of(
          "api-keys.max-lifetime", // A stricter value would revoke keys permanently.
          "calendar.days-off",
          "mcp.client-metadata-documents",
          "mcp.custom-redirect-uris",
          "sign-in.emergency-admins",
          "sign-in.sso-registration",
          "uploads.max-scan-size",
          "uploads.scan-timeout");

  private static RuntimeConfig config(Map<String, String> file, Map<String, Stored> stored) {
    Map<String, String> variables = new HashMap<>();
    file.forEach(
        (key, value) ->
            variables.put("KODAMA_" + key.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_"), value));
    return new RuntimeConfig(
        SettingsCatalog.sources()
            .flags(Map.of("http.public-url", "https://chat.example"))
            .environment(variables)
            .load(),
        stored);
  }

  private static Stored stored(String text) {
    return new Stored(text, "");
  }

  private final RuntimeConfig empty = config(Map.of(), Map.of());

  @Test
  void shouldDeclareDestinationsFilesAndFallbacks() {
    List<String> omissions = new ArrayList<>();
    empty.config().groups().keySet().stream()
        .filter(SettingsGroup::isRuntime)
        .flatMap(group -> group.instances(SSO.keySet()).stream())
        .forEach(group -> findOmissions(group, omissions));
    assertThat(omissions).isEmpty();
  }

  private static void findOmissions(SettingsGroup<?> group, List<String> omissions) {
    List<Setting<?>> editable =
        group.settings().stream().filter(setting -> !group.isFileOnly(setting)).toList();
    List<Setting<?>> secrets = editable.stream().filter(Setting::secret).toList();
    for (Setting<?> setting : editable) {
      String key = setting.key();
      if (setting.secret() && group.destinationOf(setting).isEmpty()) {
        omissions.add(key + ": declare it with secretFor");
      }
      if (setting.allowed().equals(SettingType.path().allowed())
          || key.matches(".*[.-](file|dir|path|command|socket)")) {
        omissions.add(key + ": declare it with fileOnly");
      }
      if (secrets.isEmpty() && group.fallbackOf(key) == null && !NEED_NO_FALLBACK.contains(key)) {
        omissions.add(key + ": declare it with failClosed");
      }
      for (Setting<?> secret : secrets) {
        if (key.matches(".*[.-](host|port|urls?|endpoint|issuer|security|tls|ca-certificate)")
            && secret.key().startsWith(key.replaceFirst("[^.]+$", ""))
            && !group.destinationOf(secret).contains(setting)) {
          omissions.add(key + ": add it to the destination of " + secret.key());
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "mail.host, other.example, mail.password",
    "mail.port, 25, mail.password",
    "mail.security, none, mail.password",
    "ldap.url, 'ldap://dc.example,ldap://other.example', ldap.bind-password",
    "ldap.start-tls, false, ldap.bind-password",
    "openid.a.issuer, https://id.example/other, openid.a.client-secret"
  })
  void shouldNotUseASecretForAChangedDestination(String key, String value, String secret) {
    RuntimeConfig saved = empty.with(MAIL).with(LDAP).with(SSO);
    assertThatThrownBy(() -> saved.with(Map.of(key, value)))
        .hasMessageStartingWith(secret + ": enter it again")
        .hasMessageNotContaining("hunter2");
    assertThat(saved.with(Map.of(key, value, secret, "new")).problems()).isEmpty();

    Map<String, String> file =
        Stream.of(MAIL, LDAP, SSO)
            .filter(values -> values.containsKey(secret))
            .findFirst()
            .orElseThrow();
    assertThatThrownBy(() -> config(file, Map.of()).with(Map.of(key, value)))
        .hasMessageStartingWith(key + ": locked");
  }

  @Test
  void shouldNotCombineASecretAndAHostFromDifferentSources() {
    Map<String, Stored> saved = empty.with(MAIL).stored();
    RuntimeConfig secretInFile = config(Map.of("mail.password", "other"), saved);
    assertThat(secretInFile.config().get(MailSettings.GROUP)).isEmpty();
    assertThat(secretInFile.problems()).singleElement().asString().startsWith("mail.host: locked");

    RuntimeConfig hostInFile =
        config(Map.of("mail.host", "other.example", "mail.from", "b@chat.example"), saved);
    assertThat(hostInFile.config().get(MailSettings.GROUP).orElseThrow())
        .returns("other.example", MailConfig::host)
        .returns("", MailConfig::password);
  }

  @ParameterizedTest
  @CsvSource({
    "ldap.ca-file, ca.pem, names a file",
    "ldap.ca-certificate, ca.pem, certificates in PEM format",
    "http.port, 1, not a runtime setting",
    "mail.hots, x, unknown setting",
    "mail.host, smtp.example, mail.from",
    "openid.a.name, A, openid.a.issuer: required",
    "openid.a.issuer, http://localhost.example, is not allowed"
  })
  void shouldRefuse(String key, String value, String reason) {
    assertThatThrownBy(() -> empty.with(Map.of(key, value)))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void shouldFailClosedAndAllowRepairsOneByOne() {
    RuntimeConfig broken =
        config(
            SSO,
            Map.of(
                "openid.a.domains",
                stored("example.com"),
                "openid.a.rooms",
                stored("?"),
                "openid.a.name",
                stored("\t"),
                "openid.b.domains",
                stored("example.com"),
                "permissions.export-rooms",
                stored("?"),
                "removed.setting",
                stored("1")));
    assertThat(broken.config().get(OpenIdProviderSettings.GROUP))
        .singleElement()
        .returns(List.of("invalid"), OpenIdProviderConfig::domains);
    assertThat(broken.config().get(PermissionSettings.GROUP))
        .isNotEqualTo(empty.config().get(PermissionSettings.GROUP));

    broken = broken.with(MAIL);
    for (String key :
        List.of(
            "openid.a.rooms",
            "openid.a.name",
            "openid.b.domains",
            "permissions.export-rooms",
            "removed.setting")) {
      assertThat(broken.problems()).isNotEmpty();
      broken = broken.with(Collections.singletonMap(key, null));
    }
    assertThat(broken.problems()).isEmpty();
    assertThat(broken.config().get(OpenIdProviderSettings.GROUP).getFirst().domains())
        .containsExactly("example.com");
  }

  @Test
  void shouldLoadAnyStoredValuesAndAcceptOnlyUsableOnes() {
    RuntimeConfig valid = empty.with(MAIL).with(LDAP).with(SSO);
    List<RuntimeConfig.Entry> entries = valid.entries();
    List<String> texts =
        List.of(
            "",
            " ",
            ",",
            "0",
            "-1",
            "9".repeat(30),
            "9".repeat(18) + "d",
            "true",
            "none",
            "a\nb: c",
            "(((",
            "https://[",
            "*",
            "group:",
            "-----BEGIN CERTIFICATE-----\n=",
            "ldap://x",
            "日本語");
    Random random = new Random(64);
    for (int round = 0; round < 300; round++) {
      Map<String, String> changes = new HashMap<>();
      for (int i = random.nextInt(4); i >= 0; i--) {
        changes.put(
            entries.get(random.nextInt(entries.size())).setting().key(),
            texts.get(random.nextInt(texts.size())));
      }
      Map<String, Stored> rows = new HashMap<>(valid.stored());
      changes.forEach((key, text) -> rows.put(key, stored(text)));
      assertThat(new RuntimeConfig(empty.config(), rows).entries().toString())
          .doesNotContain("hunter2");
      try {
        assertThat(valid.with(changes).problems()).as("%s", changes).isEmpty();
      } catch (ConfigException e) {
        assertThat(e.problems()).allMatch(problem -> problem.matches("[a-z.-]+: .+"));
      }
    }
  }
}
