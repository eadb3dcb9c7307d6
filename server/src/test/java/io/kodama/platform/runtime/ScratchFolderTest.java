package io.kodama.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the cleanup of the temporary directory. */
class ScratchFolderTest {

  @TempDir private Path place;

  /** A separate process that halts without cleaning up, as if it were killed. */
  static final class Killed {

    private Killed() {}

    public static void main(String[] arguments) throws Exception {
      Path folder = ScratchFolder.in(Path.of(arguments[0])).path();
      Files.writeString(folder.resolve("export.zip"), "what people wrote");
      Runtime.getRuntime().halt(9);
    }
  }

  @Test
  void shouldRemoveWhatAKilledProcessLeft() throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Killed.class.getName(),
                place.toString())
            .redirectErrorStream(true)
            .start();
    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).isEqualTo(9);
    assertThat(place).isDirectoryRecursivelyContaining("glob:**/export.zip");

    try (ScratchFolder inUse = ScratchFolder.in(place)) {
      Path file = Files.writeString(inUse.path().resolve("export.zip"), "still needed");
      ScratchFolder.sweep(place);

      assertThat(file).exists();
      assertThat(place).isDirectoryContaining(inUse.path()::equals);
      try (var folders = Files.list(place)) {
        assertThat(folders).hasSize(1);
      }
    }
    assertThat(place).isEmptyDirectory();
  }
}
