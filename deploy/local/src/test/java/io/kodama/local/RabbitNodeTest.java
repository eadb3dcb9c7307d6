package io.kodama.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RabbitNodeTest {

  /** A node does not start with an unknown setting. */
  @ParameterizedTest
  @CsvSource({"3.10.8, false", "3.13.7, false", "4.2.9, false", "4.3.0, true", "4.10.1, true"})
  void shouldUseNewSettingsOnlyFromVersion43(String version, boolean supported, @TempDir Path home)
      throws IOException {
    Files.createDirectories(home.resolve("plugins/rabbit-" + version));
    Files.createDirectories(home.resolve("plugins/rabbit_common-9.9"));
    assertThat(RabbitNode.isAtLeastVersion43(home)).isEqualTo(supported);
  }
}
