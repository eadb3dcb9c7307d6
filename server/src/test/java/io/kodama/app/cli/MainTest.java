package io.kodama.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.SettingsCatalog;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class MainTest {

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @Test
  void shouldAcceptEverySettingAsFlagButListOnlyCommonOnes() {
    CommandLine run = Objects.requireNonNull(Main.commandLine().getSubcommands().get("run"));

    assertThat(SettingsCatalog.all())
        .allSatisfy(s -> assertThat(run.getCommandSpec().findOption("--" + s.key())).isNotNull());
    assertThat(run.getUsageMessage())
        .contains("--port", "--data", "--demo", "docs/reference/settings.md")
        .doesNotContain("--db.url");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "run --no-such", "apikey", "check-config"})
  void shouldPrintUsageForInvalidCommandLine(String line) {
    assertThat(execute(line.isEmpty() ? new String[0] : line.split(" "))).isEqualTo(2);

    assertThat(out.toString()).isEmpty();
    assertThat(err.toString()).contains("Usage: kodama");
  }

  @ParameterizedTest
  @CsvSource({"files, move", "team, show or set", "apikey, 'create, list or revoke'"})
  void shouldListTheSubcommandsIfNoneIsGiven(String command, String choices) {
    assertThat(execute(command)).isEqualTo(2);

    assertThat(err.toString()).contains("Missing subcommand: " + choices + ".");
  }

  @Test
  void shouldFailToSwitchKeysWithoutANewKey(@TempDir Path keys) {
    String file = keys.resolve("keys.json").toString();
    assertThat(execute("keys", "add", file)).isZero();
    assertThat(execute("keys", "use", file)).isEqualTo(1);
    assertThat(err.toString()).contains("only one key");
  }

  @Test
  void shouldPrintVersionAndCommit() {
    assertThat(execute("--version")).isZero();

    assertThat(out.toString()).matches("kodama \\S+ \\(commit ([0-9a-f]{8}|unknown)\\)\\R");
  }

  @Test
  void shouldBuildOnlyTheNamedCommand() {
    var all = Main.commandLine().getSubcommands();

    all.forEach(
        (name, command) -> {
          var only = Main.commandLine(Main.commandsFor(name, "--help")).getSubcommands();
          assertThat(only).containsOnlyKeys(name);
          assertThat(only.values())
              .extracting(CommandLine::getUsageMessage)
              .containsExactly(command.getUsageMessage());
        });
    assertThat(Main.commandsFor()).hasSize(all.size());
    assertThat(Main.commandsFor("--help", "run")).hasSize(all.size());
  }

  @Test
  void shouldReportEachInvalidSettingOnOneLine() {
    assertThat(execute("run", "--port=99999999", "--gateway.drain=soon")).isEqualTo(1);

    assertThat(err.toString().lines())
        .hasSize(2)
        .anySatisfy(line -> assertThat(line).startsWith("http.port: '99999999' is not allowed"))
        .anySatisfy(line -> assertThat(line).startsWith("gateway.drain: 'soon' is not allowed"));
  }

  @Test
  void shouldRejectSecretsOnCommandLine() {
    assertThat(execute("run", "--db.password=sesame")).isEqualTo(1);
    assertThat(execute("run", "--redis.url=redis://:sesame@cache")).isEqualTo(1);

    assertThat(err.toString())
        .contains("db.password: a secret on the command line", "KODAMA_REDIS_URL_FILE")
        .doesNotContain("sesame");
  }

  @Test
  void shouldSummarizeValidConfigFile(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("kodama.yaml"), "http:\n  port: 9090\n");

    assertThat(execute("check-config", file.toString())).isZero();

    assertThat(out.toString())
        .isEqualTo(
            file
                + " is valid: embedded server with data directory data, on port 9090 of 0.0.0.0\n");
  }

  @Test
  void shouldRejectADatabaseThatAnEmbeddedServerWouldNotUse(@TempDir Path folder)
      throws IOException {
    Path file = Files.writeString(folder.resolve("kodama.yaml"), "db.url: postgresql://db/kodama");

    assertThat(execute("check-config", file.toString())).isOne();

    assertThat(out.toString()).contains("db.url: an embedded server", "composition");
  }

  @Test
  void shouldRejectUnusedServiceSetting(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("kodama.yaml");
    Files.writeString(file, "redis:\n  url: redis://cache\n");

    assertThat(execute("check-config", file.toString())).isOne();
    assertThat(execute("user", "list", "--config=" + file)).isOne();

    assertThat(out.toString()).contains("redis.url: an embedded server", "line 2");
    assertThat(err.toString()).contains("redis.url: an embedded server");
  }

  @Test
  void shouldSayThatAValidFileHasWarnings(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("kodama.yaml"), "http.port: 1\nhttp.port: 2\n");

    assertThat(execute("check-config", file.toString())).isZero();

    assertThat(out.toString())
        .startsWith("warning: http.port is set twice")
        .contains("is valid, with warnings")
        .doesNotContain("is valid:");
  }

  @Test
  void shouldReportMissingFilesTogetherWithOtherErrors(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("kodama.yaml");
    Files.writeString(
        file, "http:\n  prot: 1\n  tls-certificate: /no/cert.pem\n  tls-key: /no/key.pem\n");

    assertThat(execute("check-config", file.toString())).isEqualTo(1);

    assertThat(out.toString().lines())
        .containsExactly(
            file + " is invalid:",
            "  http.prot: unknown setting (%s, line 2, column 9); did you mean http.port?"
                .formatted(file),
            "  http.tls-certificate: file not found: /no/cert.pem (%s, line 3, column 20)"
                .formatted(file),
            "  http.tls-key: file not found: /no/key.pem (%s, line 4, column 12)".formatted(file));
  }

  @Test
  void shouldReportErrorsInConfigFile(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("kodama.yaml"), "http:\n  prot: 9090\n");

    assertThat(execute("check-config", file.toString())).isEqualTo(1);

    assertThat(out.toString()).contains("is invalid", "http.prot: unknown setting");
  }

  @Test
  void shouldWarnOfABackupDirectoryThatCannotBeWritten(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("kodama.yaml");
    Files.writeString(file, "backup:\n  at: \"03:30\"\n  dir: %s/backups\n".formatted(file));

    assertThat(execute("check-config", file.toString())).isZero();

    assertThat(out.toString()).startsWith("warning: backup.dir: " + file + " is a file");
  }

  private int execute(String... arguments) {
    CommandLine line = Main.commandLine();
    line.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
    return line.execute(arguments);
  }
}
