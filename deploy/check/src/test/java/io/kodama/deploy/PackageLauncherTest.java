package io.kodama.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the launcher of the packages and the image with the real JVM. */
@Tag("system")
class PackageLauncherTest {

  @TempDir private Path installation;
  @TempDir private Path state;

  private String run(String command) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", command)
            .directory(installation.toFile())
            .redirectErrorStream(true);
    builder.environment().put("STATE_DIRECTORY", state.toString());
    builder.environment().put("KODAMA_JAVA_OPTS", "-showversion");
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  @Test
  void shouldReplaceAMissingOrDamagedClassArchive() throws Exception {
    for (String script : List.of("kodama", "jvm-options")) {
      Files.copy(
          RepositoryFiles.DEPLOY.resolve("image").resolve(script), installation.resolve(script));
    }
    Files.createSymbolicLink(
        Files.createDirectories(installation.resolve("java/bin")).resolve("java"), SampleJar.JAVA);
    SampleJar.write(installation.resolve("kodama.jar"));
    Path replacement = state.resolve("recreated.aot");

    assertThat(run("./kodama run")).contains("missing or damaged", "started");
    assertThat(run("./kodama run")).contains("sharing", "started").doesNotContain("damaged");

    Path archive = Files.write(installation.resolve("kodama.aot"), Files.readAllBytes(replacement));
    assertThat(run("cksum <kodama.aot >kodama.aot.sums; ./kodama run")).contains("sharing");
    assertThat(replacement).doesNotExist();

    List<byte[]> damaged = SampleJar.damagedCopies(archive);
    for (byte[] content : damaged) {
      Files.write(archive, content);
      assertThat(run("./kodama backup")).contains("started").doesNotContain("sharing");
    }
    Files.write(replacement, damaged.getFirst());
    assertThat(run("./kodama run")).contains("missing or damaged", "started");
    assertThat(run("./kodama run")).doesNotContain("damaged");
  }
}
