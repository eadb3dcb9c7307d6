package io.kodama.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the cleanup of the temporary directory. */
class ScratchFolderTest {

  @TempDir private Path tempDir;

  /** A separate process that halts without cleaning up, as if it were killed. */
  static final class KilledProcess {

    private KilledProcess() {}

    public static void main(String[] arguments) throws Exception {
      Path folder = ScratchFolder.create(Path.of(arguments[0])).path();
      Files.writeString(folder.resolve("export.zip"), "what people wrote");
      Runtime.getRuntime().halt(9);
    }
  }

  @Test
  void shouldRemoveFilesLeftByKilledProcess() throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                KilledProcess.class.getName(),
                tempDir.toString())
            .redirectErrorStream(true)
            .start();
    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).isEqualTo(9);
    assertThat(tempDir).isDirectoryRecursivelyContaining("glob:**/export.zip");

    try (ScratchFolder inUse = ScratchFolder.create(tempDir)) {
      Path file = Files.writeString(inUse.path().resolve("export.zip"), "still needed");
      ScratchFolder.deleteAbandoned(tempDir);

      assertThat(file).exists();
      assertThat(tempDir).isDirectoryContaining(inUse.path()::equals);
      try (var folders = Files.list(tempDir)) {
        assertThat(folders).hasSize(1);
      }
    }
    assertThat(tempDir).isEmptyDirectory();
  }
}
