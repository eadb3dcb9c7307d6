package io.kodama.platform.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.app.SettingsCatalog;
import io.kodama.feature.signin.oidc.OpenIdProviderConfig;
import io.kodama.feature.signin.oidc.OpenIdProviderSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigSourcesTest {

  @TempDir Path folder;

  @Test
  void shouldLoadWithDefaultsOnly() {
    Config config = SettingsCatalog.sources().load();

    assertThat(config.composition()).isEqualTo(Composition.EMBEDDED);
    assertThat(config.http().port()).isEqualTo(8080);
    assertThat(config.gateway().messages()).isEqualTo(Rate.perSecond(100, 500));
    assertThat(config.auth().keyFile()).isEqualTo(Path.of("data/keys.json"));
  }

  @Test
  void shouldPreferFlagsToEnvironmentToFileToDefaults() throws IOException {
    Path file = yaml("http:\n  port: 1111\n  host: 127.0.0.1\ngateway:\n  drain: 5s\n");

    Config config =
        SettingsCatalog.sources()
            .file(file)
            .environment(Map.of("KODAMA_HTTP_PORT", "2222", "KODAMA_GATEWAY_DRAIN", "7s"))
            .flags(Map.of("http.port", "3333"))
            .load();

    assertThat(config.http().port()).isEqualTo(3333);
    assertThat(config.http().host()).isEqualTo("127.0.0.1");
    assertThat(config.gateway().drain()).isEqualTo(Duration.ofSeconds(7));
  }

  @Test
  void shouldReadListsFromYamlAndFromText() throws IOException {
    Path file = yaml("rabbit:\n  urls:\n    - amqp://a\n    - amqp://b\n");
    Map<String, String> rest =
        Map.of(
            "db.url",
            "jdbc:postgresql://h/d",
            "redis.url",
            "redis://h",
            "composition",
            "cluster",
            "roles",
            "api, worker");

    Config config = SettingsCatalog.sources().file(file).flags(rest).load();

    assertThat(config.rabbitUrls()).containsExactly("amqp://a", "amqp://b");
    assertThat(config.roles()).containsExactlyInAnyOrder(ServerRole.API, ServerRole.WORKER);
  }

  @Test
  void shouldReadSecretFilesAndApplyToUrlsWithoutCredentials() throws IOException {
    Path secret = Files.writeString(folder.resolve("secret"), "p@ss word\n");

    Config config =
        SettingsCatalog.sources()
            .environment(
                Map.of(
                    "KODAMA_COMPOSITION", "cluster",
                    "KODAMA_DB_URL", "jdbc:postgresql://db/kodama",
                    "KODAMA_DB_PASSWORD_FILE", secret.toString(),
                    "KODAMA_REDIS_URL", "redis://cache:6379",
                    "KODAMA_REDIS_PASSWORD_FILE", secret.toString(),
                    "KODAMA_RABBIT_URLS", "amqp://one,amqp://own:key@two",
                    "KODAMA_RABBIT_USER", "chat",
                    "KODAMA_RABBIT_PASSWORD_FILE", secret.toString()))
            .load();

    assertThat(config.db().orElseThrow().password()).isEqualTo("p@ss word");
    assertThat(config.redisUrl()).isEqualTo("redis://kodama:p%40ss%20word@cache:6379");
    assertThat(config.rabbitUrls())
        .containsExactly("amqp://chat:p%40ss%20word@one", "amqp://own:key@two");
  }

  @Test
  void shouldReportMissingSecretFile() {
    Map<String, String> environment = Map.of("KODAMA_API_KEY_FILE", "/no/such/file");

    assertThatThrownBy(() -> SettingsCatalog.sources().environment(environment).load())
        .hasMessage("KODAMA_API_KEY_FILE: file not found: /no/such/file");
  }

  @Test
  void shouldReportKeyValueSourceAndBoundsOfInvalidSettings() {
    ConfigSources sources =
        SettingsCatalog.sources()
            .environment(Map.of("KODAMA_HTTP_PORT", "99999"))
            .flags(Map.of("gateway.drain", "soon"));

    assertThatThrownBy(sources::load)
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(
            "http.port: '99999' is not allowed (KODAMA_HTTP_PORT); allowed: 0 to 65535")
        .hasMessageContaining("gateway.drain: 'soon' is not allowed (--gateway.drain)");
  }

  @Test
  void shouldRejectUnknownKeysAndSuggestNearest() throws IOException {
    Path file = yaml("port: 8080\n");

    assertThatThrownBy(() -> SettingsCatalog.sources().file(file).load())
        .hasMessageContaining("port: unknown setting")
        .hasMessageContaining("did you mean http.port or mail.port or mailbox.port?");
  }

  @Test
  void shouldRequireMailHostForEmailDomains() {
    Map<String, String> domains = Map.of("team.email-domains", "@Example.com, example.org");

    assertThatThrownBy(() -> SettingsCatalog.sources().flags(domains).load())
        .hasMessageContaining("team.email-domains: requires mail.host");
    assertThat(SettingsCatalog.sources().flags(domains).loadTeam().emailDomains().orElseThrow())
        .containsExactly("example.com", "example.org");
    assertThatThrownBy(
            () ->
                SettingsCatalog.sources().flags(Map.of("team.email-domains", "example")).loadTeam())
        .hasMessageContaining("team.email-domains");
  }

  @Test
  void shouldWarnOfUnknownVariablesOnly() {
    ConfigSources sources =
        SettingsCatalog.sources().environment(Map.of("KODAMA_TYPO", "1", "HOME", "/root"));

    assertThat(sources.warnings()).singleElement().asString().contains("KODAMA_TYPO");
    assertThat(sources.load().http().port()).isEqualTo(8080);
  }

  @Test
  void shouldNotWarnOfEmptyUnknownVariable() {
    assertThat(SettingsCatalog.sources().environment(Map.of("KODAMA_BIND", "")).warnings())
        .isEmpty();
  }

  @Test
  void shouldPreferSecretValueOverFileAndWarn() throws IOException {
    Path secret = Files.writeString(folder.resolve("secret"), "in-the-file");
    ConfigSources sources =
        SettingsCatalog.sources()
            .environment(
                Map.of("KODAMA_API_KEY", "itself\r\n", "KODAMA_API_KEY_FILE", secret.toString()));

    assertThat(sources.load().auth().apiKey()).contains("itself");
    assertThat(sources.warnings())
        .containsExactly("KODAMA_API_KEY_FILE is ignored because KODAMA_API_KEY is also set");
  }

  @Test
  void shouldReadUtf16SecretFile() throws IOException {
    Path secret = folder.resolve("secret");
    Files.write(secret, "\uFEFFsesame\r\n".getBytes(StandardCharsets.UTF_16LE));

    Config config =
        SettingsCatalog.sources()
            .environment(Map.of("KODAMA_API_KEY_FILE", secret.toString()))
            .load();

    assertThat(config.auth().apiKey()).contains("sesame");
  }

  @ParameterizedTest
  @CsvSource({
    "embedded, db.url, postgresql://h/d",
    "embedded, redis.url, redis://h",
    "embedded, rabbit.urls, amqp://h",
    "standalone, db.read-url, postgresql://h/d",
    "standalone, redis.url, redis://:hidden@h",
    "standalone, redis.live-url, redis://h:1",
    "standalone, rabbit.urls, amqp://h",
    "standalone, cassandra.nodes, h"
  })
  void shouldRejectAServiceThatTheServerDoesNotUse(String composition, String key, String url)
      throws IOException {
    Map<String, String> server =
        composition.equals("embedded")
            ? Map.of()
            : Map.of("composition", composition, "db.url", "postgresql://h/d");
    String variable = "KODAMA_" + key.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");

    for (ConfigSources sources :
        List.of(
            SettingsCatalog.sources().file(yaml("%s: '%s'".formatted(key, url))),
            SettingsCatalog.sources().environment(Map.of(variable, url)),
            SettingsCatalog.sources().flags(Map.of(key, url)))) {
      assertThatThrownBy(() -> sources.flags(server).load())
          .hasMessageContainingAll(key + ": ", composition + " server does not use")
          .hasMessageNotContaining("hidden");
      assertThat(sources.flags(Map.of(key, "")).load().composition().name())
          .isEqualToIgnoringCase(composition);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ada@example.com", "@ada", "ada bo", "ada;bo", "*", "ada,-bo"})
  void shouldRejectAdminsThatAreNoUsernames(String admins) {
    assertThatThrownBy(() -> SettingsCatalog.sources().flags(Map.of("auth.admins", admins)).load())
        .hasMessageContainingAll("auth.admins", "a list of usernames");
  }

  @Test
  void shouldNormalizeAdminsLikeUsernames() {
    Config config = SettingsCatalog.sources().flags(Map.of("auth.admins", "ａda, さくら")).load();

    assertThat(config.auth().admins()).containsExactly("ada", "さくら");
  }

  @Test
  void shouldExpandHomeDirectory() {
    Path home = Path.of(System.getProperty("user.home"));

    assertThat(SettingsCatalog.sources().flags(Map.of("data.dir", "~/kodama")).load().dataDir())
        .isEqualTo(home.resolve("kodama"));
    assertThatThrownBy(() -> SettingsCatalog.sources().flags(Map.of("data.dir", "~bob/x")).load())
        .hasMessageEndingWith("use an absolute path that starts with /");
  }

  @Test
  void shouldReportMissingCertificateWithOtherErrors() {
    Map<String, String> flags = Map.of("http.tls-key", "key.pem", "roles", "", "http.port", "x");

    assertThatThrownBy(() -> SettingsCatalog.sources().flags(flags).load())
        .hasMessageContaining("http.tls-certificate: required when http.tls-key is set")
        .hasMessageContaining("roles: at least one")
        .hasMessageContaining("http.port: 'x'");
  }

  @Test
  void shouldSuppressErrorsCausedByInvalidValue() {
    Map<String, String> flags = Map.of("composition", "clutser", "roles", "api");

    assertThatThrownBy(() -> SettingsCatalog.sources().flags(flags).load())
        .hasMessage(
            "composition: 'clutser' is not allowed (--composition); allowed: embedded or cluster or standalone");
  }

  @Test
  void shouldRequireDatabaseRedisAndRabbitForCluster() {
    assertThatThrownBy(
            () -> SettingsCatalog.sources().flags(Map.of("composition", "cluster")).load())
        .hasMessageContaining("db.url")
        .hasMessageContaining("redis.url")
        .hasMessageContaining("rabbit.urls");
  }

  @Test
  void shouldLoadMultipleIdentityProviders() throws IOException {
    Path file =
        yaml(
            """
            openid:
              company:
                issuer: https://login.example.com/realms/staff
                client-id: kodama
                rooms: [sales=7, sales=8, /staff/a=b=9]
              google: {issuer: https://accounts.google.com, domains: Example.com}
            """);
    Map<String, String> environment =
        Map.of(
            "KODAMA_OPENID_COMPANY_CLIENT_SECRET", "hidden", "KODAMA_OPENID_GOOGLE_CLIENT_ID", "x");

    Config config = SettingsCatalog.sources().file(file).environment(environment).load();

    OpenIdProviderConfig company = config.get(OpenIdProviderSettings.GROUP).getFirst();
    assertThat(company.name()).isEqualTo("company");
    assertThat(company.clientSecret()).isEqualTo("hidden");
    assertThat(company.toString()).doesNotContain("hidden");
    assertThat(company.rooms())
        .isEqualTo(Map.of("sales", List.of(7L, 8L), "/staff/a=b", List.of(9L)));
    assertThat(config.get(OpenIdProviderSettings.GROUP).getLast().domains())
        .containsExactly("example.com");
    assertThatThrownBy(() -> SettingsCatalog.sources().file(file).load())
        .hasMessageContaining("openid.google.client-id: required for single sign-on");
    Map<String, String> mistyped = Map.of("openid.company.isuer", "x");
    assertThatThrownBy(() -> SettingsCatalog.sources().file(file).flags(mistyped).load())
        .hasMessageContaining("openid.company.issuer?");
  }

  @Test
  void shouldNeverShowSecrets() {
    Config config =
        SettingsCatalog.sources()
            .flags(
                Map.of(
                    "composition",
                    "standalone",
                    "api-key",
                    "kdm_hidden",
                    "db.password",
                    "hidden",
                    "db.url",
                    "jdbc:postgresql://h/d"))
            .load();

    assertThat(config.toString() + config.auth() + config.db()).doesNotContain("hidden");
  }

  private Path yaml(String text) throws IOException {
    return Files.writeString(folder.resolve("kodama.yaml"), text);
  }
}
