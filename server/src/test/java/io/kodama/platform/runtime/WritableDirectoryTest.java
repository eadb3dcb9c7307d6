package io.kodama.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./kodama package --check} provokes the same failures under a real systemd. */
class WritableDirectoryTest {

  @TempDir private Path folder;

  @Test
  void shouldAcceptCreatableDirectoryWithoutCreatingIt() {
    assertThat(WritableDirectory.findProblem(folder.resolve("a/b"))).isEmpty();
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void shouldAdviseChownForAMissingPermission() {
    var denied = new AccessDeniedException(folder.toString());
    Path missing = folder.resolve("backup");

    assertThat(WritableDirectory.explain(folder, denied, "kodama", false))
        .contains("no permission", "is owned by", "run: sudo chown kodama " + folder)
        .doesNotContain("systemd");
    assertThat(WritableDirectory.explain(missing, denied, "kodama", true))
        .contains("sudo mkdir -p " + missing, "chown kodama " + missing)
        .contains("ReadWritePaths=-" + missing);
  }

  @Test
  void shouldBlameTheUnitForAReadOnlyDirectoryOnlyInAService() {
    var readOnly = new FileSystemException(folder.toString(), null, "Read-only file system");

    assertThat(WritableDirectory.explain(folder, readOnly, "kodama", true))
        .contains("Read-only file system", "ReadWritePaths=-" + folder);
    assertThat(WritableDirectory.explain(folder, readOnly, "kodama", false))
        .contains("read-write")
        .doesNotContain("ReadWritePaths");
  }

  @Test
  void shouldAddReasonToPathOnlyExceptions() {
    assertThat(StartupException.rootMessage(new AccessDeniedException("/a")))
        .isEqualTo("/a: permission denied");
    assertThat(StartupException.rootMessage(new IOException(new NoSuchFileException("/a"))))
        .isEqualTo("/a: no such file or directory");
  }

  @Test
  void shouldParseWritablePathsOfUnit() throws IOException {
    Path listed = Files.createDirectory(folder.resolve("listed"));
    Path link = Files.createSymbolicLink(folder.resolve("link"), listed);
    ServiceSandbox sandbox =
        ServiceSandbox.parse(
            "User=%s\nProtectSystem=strict\nReadWritePaths=/var/lib/kodama -%s\n"
                .formatted(System.getProperty("user.name"), listed));

    assertThat(sandbox.problems(listed.resolve("new"))).isEmpty();
    assertThat(sandbox.problems(link)).isEmpty();
    assertThat(sandbox.problems(folder.resolve("listed2")))
        .singleElement()
        .asString()
        .contains("ReadWritePaths=-" + listed + "2");
  }

  @Test
  void shouldWarnOfDirectoriesThatAUnitHides() {
    ServiceSandbox sandbox = ServiceSandbox.parse("ProtectHome=yes\nPrivateTmp=yes\n");

    assertThat(sandbox.problems(Path.of("/home/ann")))
        .singleElement()
        .asString()
        .contains("ProtectHome");
    assertThat(sandbox.problems(Path.of("/var/tmp/b")))
        .singleElement()
        .asString()
        .contains("deleted");
  }
}
