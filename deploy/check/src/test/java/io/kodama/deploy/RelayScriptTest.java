package io.kodama.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that {@code deploy/coturn/start.sh} never starts an unprotected relay. */
class RelayScriptTest {

  private static final Path SCRIPT = RepositoryFiles.DEPLOY.resolve("coturn/start.sh");

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "abc\nno-auth", "\"quoted\"", "=abc", "abc "})
  void shouldRejectSecretThatCoturnWouldMisread(String secret) throws Exception {
    assertThat(failure(SCRIPT, secret)).startsWith("Cannot start the relay").contains("secret");
  }

  @Test
  void shouldFailWithoutConfiguration() throws Exception {
    Path alone = Files.copy(SCRIPT, folder.resolve("start.sh"));
    assertThat(failure(alone, "abc")).contains("turnserver.conf");
  }

  private String failure(Path script, String secret) throws Exception {
    // If the script does run coturn, --version keeps it from listening.
    var builder = new ProcessBuilder("sh", script.toString(), "--version");
    builder
        .environment()
        .putAll(
            Map.of(
                "KODAMA_CALLS_TURN_SECRET",
                secret,
                "RELAY_IP",
                "127.0.0.1",
                "TMPDIR",
                folder.toString()));
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(1);
    return output;
  }
}
