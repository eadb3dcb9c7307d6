package io.kodama.platform.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kodama.app.SettingsCatalog;
import io.kodama.feature.attachments.AttachmentSettings;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests configuration files in the forms and encodings that administrators write. */
class ConfigFileTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "00501234", "010", "0x1F", "1e3", "1.10", "12:30", "1_000", "2026-12-18", "no", "Yes",
            "off",
        ".inf", ".5", "+1", "-0", "=", "a:b", "a#b", "é", "12:30:45.6", "0b11", "1,2"
      })
  void shouldReadValuesVerbatim(String written) throws IOException {
    Config config = load("files: {heif-decoder: [\"" + written + "\"]}\n" + cluster(written));

    assertThat(config.db().orElseThrow().password()).isEqualTo(written);
    assertThat(config.get(AttachmentSettings.HEIF_DECODERS)).isEqualTo(List.of(written.split(",")));
  }

  @Test
  void shouldReadKeysAndListItemsVerbatim() throws IOException {
    assertThat(
            load("files:\n  heif-decoder: [007, no, ~, null, 2026-12-18]\n")
                .get(AttachmentSettings.HEIF_DECODERS))
        .containsExactly("007", "no", "~", "null", "2026-12-18");
    assertThat(problems("on: 1\n")).singleElement().asString().startsWith("on: unknown setting");
  }

  @Test
  void shouldUseDefaultForEmptyValueAndWarnAboutTilde() throws IOException {
    ConfigSources sources =
        SettingsCatalog.sources().file(yaml("http: {port: , host: ~}\nredis:\n"));

    assertThat(sources.load().http().port()).isEqualTo(8080);
    assertThat(sources.load().http().host()).isEqualTo("0.0.0.0");
    assertThat(sources.warnings()).anyMatch(w -> w.startsWith("http.host: ~ means 'not set'"));
  }

  @Test
  void shouldMergeRepeatedSections() throws IOException {
    Config config = load("http:\n  port: 9000\nhttp:\n  host: 127.0.0.1\nhttp.max-requests: 7\n");

    assertThat(config.http().port()).isEqualTo(9000);
    assertThat(config.http().host()).isEqualTo("127.0.0.1");
    assertThat(config.http().maxRequests()).isEqualTo(7);
  }

  @Test
  void shouldUseLastDuplicateAndReportBothLines() throws IOException {
    Path file = yaml("http:\n  port: 9000\nlog:\n  format: json\nhttp:\n  port: 9001\n");
    ConfigSources sources = SettingsCatalog.sources().file(file);

    assertThat(sources.load().http().port()).isEqualTo(9001);
    assertThat(sources.warnings())
        .containsExactly(
            "http.port is set twice in " + file + ", on lines 2 and 6; the last value is used");
  }

  @Test
  void shouldReportAllErrorsWithPositionAndSuggestion() throws IOException {
    Path file = yaml("trusted_proxies: [a]\nheartbeat: 25\nauht:\n  admins: x\nhttp: {port: x}\n");

    assertThat(problems(file))
        .containsExactlyInAnyOrder(
            "trusted_proxies: unknown setting (%s, line 1, column 18); did you mean http.trusted-proxies?"
                .formatted(file),
            "heartbeat: unknown setting (%s, line 2, column 12); did you mean worker.heartbeat or gateway.heartbeat?"
                .formatted(file),
            "auht.admins: unknown setting (%s, line 4, column 11); did you mean auth.admins?"
                .formatted(file),
            "http.port: 'x' is not allowed (%s, line 5, column 14); allowed: 0 to 65535"
                .formatted(file));
  }

  @ParameterizedTest
  @CsvSource({
    "http.prot, http.port",
    "HTTP.Port, http.port",
    "idleTimeout, http.idle-timeout or streams.idle-timeout",
    "port, http.port or mail.port or mailbox.port",
    "data, data.dir",
    "http.tls-cert, http.tls-certificate",
    "redis.ulr, redis.url",
    "db.passwrd, db.password",
  })
  void shouldSuggestIntendedKey(String written, String meant) throws IOException {
    assertThat(problems(written + ": 1\n"))
        .singleElement()
        .asString()
        .endsWith("did you mean " + meant + "?");
  }

  @Test
  void shouldSuggestNothingWhenNoKeyIsSimilar() throws IOException {
    assertThat(problems("zzz: 1\n")).singleElement().asString().doesNotContain("did you mean");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void shouldReadTheEncodingOfAByteOrderMark(String charset) throws IOException {
    String text = "\uFEFF# こだま\r\nhttp:\r\n  port: 9000\r\n";
    Path file = Files.write(folder.resolve("f.yaml"), text.getBytes(Charset.forName(charset)));

    assertThat(SettingsCatalog.sources().file(file).load().http().port()).isEqualTo(9000);
  }

  @ParameterizedTest
  @CsvSource({
    "windows-31j, 設定, 3",
    "windows-31j, パスワード, 3",
    "windows-1252, Zürich, 3",
    "windows-1252, détails, 3",
    "UTF-16LE, unmarked, 1",
  })
  void shouldReportUnsupportedEncodingAndLine(String charset, String word, int line)
      throws IOException {
    byte[] bytes = ("http:\n  port: 9000\n# " + word + "\n").getBytes(Charset.forName(charset));
    Path file = Files.write(folder.resolve("old.yaml"), bytes);

    assertThat(problems(file))
        .containsExactly(
            "%s: line %d is not valid UTF-8 text; save the file as UTF-8".formatted(file, line));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "http:\\n\\tport: 1 | invalid YAML at line 2, column 1:",
        "a: b: c | invalid YAML at line 1, column 5:",
        "# a\\nport：8080\\nlog: | line 2 has a full-width or non-breaking character",
        "http:\\n  port: 9000 | line 2 has a full-width or non-breaking character",
        "http:\\n　port: 9000 | line 2 has a full-width or non-breaking character",
        "port8080 | a setting is written as 'key: value'",
        "- a | a setting is written as 'key: value'",
        "http: {port: {{ port }}} | a setting is written as 'key: value'",
        "a: 1\\n---\\nb: 2 | invalid YAML at line 2, column 1:",
        "db:\\n  password: !x1 | db.password: a value that starts with ! must be in quotes",
        "db: {password: &x1 } | db.password: a value that starts with & must be in quotes",
        "http: &h {a: *h} | this section contains itself",
        "auth: {admins: [{a: b}]} | auth.admins: expected a list of plain values",
        "x: '\\u0007' | line 1 contains an invalid character (U+0007)",
      })
  void shouldExplainSyntaxErrors(String text, String problem) throws IOException {
    String plain = text.replace("\\n", "\n").replace("\\t", "\t").replace("\\u0007", "\u0007");

    assertThat(problems(plain)).singleElement().asString().contains(problem);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "*hidden",
        "!hidden",
        "!hidden!x",
        "&hidden",
        "%hidden",
        "@hidden",
        "'hidden",
        "{hidden"
      })
  void shouldNotLeakUnquotedPasswordInError(String password) throws IOException {
    assertThat(problems("db:\n  password: " + password + "\n"))
        .isNotEmpty()
        .noneMatch(problem -> problem.contains("hidden"));
  }

  @Test
  void shouldWarnWhenFileSetsNothing() throws IOException {
    Path file = yaml("# http:\n#   port: 9000\n");
    ConfigSources sources = SettingsCatalog.sources().file(file);
    sources.load();

    assertThat(sources.warnings())
        .containsExactly(file + " contains no settings; the defaults are used");
  }

  @Test
  void shouldExplainWhyFileCannotBeRead() {
    assertThat(problems(folder.resolve("none.yaml")))
        .containsExactly("configuration file: file not found: " + folder.resolve("none.yaml"));
    assertThat(problems(folder))
        .containsExactly("configuration file: " + folder + " is a directory, not a file");
  }

  @Test
  void shouldReportUserAndOwnerWhenAccessIsDenied() throws IOException {
    Path file = yaml("http:\n");
    String user = System.getProperty("user.name");

    assertThat(SettingFile.describeFailure(file, new AccessDeniedException(file.toString())))
        .isEqualTo(
            "%s cannot be read: the user %s has no permission for it, which is owned by %s; run the command with sudo or, for a service, give its user read access"
                .formatted(file, user, Files.getOwner(file).getName()));
  }

  @Test
  void shouldSupportYamlAnchorsAndMerges() throws IOException {
    Config config =
        load(
            """
            http: &a {port: 9000, idle-timeout: &t 7s}
            gateway: {drain: *t}
            limits: {<<: {watched-users: 5}}
            """);

    assertThat(config.gateway().drain()).hasSeconds(7);
    assertThat(config.gateway().maxWatched()).isEqualTo(5);
  }

  /** Any file content must produce either a configuration or an error message. */
  @Test
  void shouldLoadOrExplainAnyInput() throws IOException {
    Random random = new Random(20_261_218);
    String[] parts = {
      "http", "port", ":", ": ", "\n", "\n  ", "- ", "[", "]", "{", "}", ",", "9000", "~", "<<",
          "&a",
      "*a ", "!t ", "'", "\"", "|", ">", "#", "\t", "？", "\r\n", "---", "limits", "é", "\0", "%",
          "@"
    };
    for (int i = 0; i < 1_000; i++) {
      StringBuilder text = new StringBuilder();
      for (int part = random.nextInt(14); part >= 0; part--) {
        text.append(parts[random.nextInt(parts.length)]);
      }
      byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
      if (random.nextInt(8) == 0) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      }
      ConfigSources sources =
          SettingsCatalog.sources().file(Files.write(folder.resolve("any.yaml"), bytes));
      try {
        assertThat(sources.load()).as("%s", text).isNotNull();
      } catch (ConfigException e) {
        assertThat(e.problems()).as("%s", text).isNotEmpty().allMatch(p -> !p.isBlank());
      }
    }
  }

  /** Any text that YAML can write as a plain or quoted value is read back unchanged. */
  @Test
  void shouldRoundTripAnyQuotedText() throws IOException {
    Random random = new Random(7);
    for (int i = 0; i < 200; i++) {
      String text =
          random
              .ints(1 + random.nextInt(12), 0x20, 0x7F)
              .boxed()
              .map(Character::toString)
              .reduce("", String::concat);
      Config config = load(cluster("'" + text.replace("'", "''") + "'"));

      assertThat(config.db().orElseThrow().password()).isEqualTo(text);
    }
  }

  private static String cluster(String password) {
    return "composition: standalone\ndb: {url: 'jdbc:postgresql://h/d'}\ndb.password: "
        + password
        + "\n";
  }

  private Config load(String text) throws IOException {
    return SettingsCatalog.sources().file(yaml(text)).load();
  }

  private List<String> problems(String text) throws IOException {
    return problems(yaml(text));
  }

  private static List<String> problems(Path file) {
    ConfigException failure =
        catchThrowableOfType(
            ConfigException.class, () -> SettingsCatalog.sources().file(file).load());
    return failure.problems();
  }

  private Path yaml(String text) throws IOException {
    return Files.writeString(folder.resolve("kodama.yaml"), text);
  }
}
