package io.kodama.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.BufferedReader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the Compose profiles while two users chat and each kind of component is killed. Takes half
 * an hour if the images must be built. Skipped if Docker is unavailable.
 */
@Tag("long")
class ContainersIT {

  /** The script's exit status when Docker is unavailable. Its last line gives the reason. */
  private static final int SKIPPED = 77;

  @Test
  void shouldLoseNoMessageWhenAnyComponentIsKilled() throws Exception {
    String script = RepositoryFiles.DEPLOY.resolve("check/containers").toString();
    ProcessBuilder builder =
        new ProcessBuilder(script, "small", "full", "cassandra", "relay", "integrations")
            .redirectErrorStream(true);
    Process process = builder.start();
    List<String> output = new ArrayList<>();
    try (BufferedReader lines = process.inputReader()) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        System.out.println(line);
        output.add(line);
      }
    }
    int status = process.waitFor();

    assumeThat(status).as(output.getLast()).isNotEqualTo(SKIPPED);
    assertThat(status).as(String.join("\n", output)).isZero();
    assertThat(output).filteredOn(line -> line.endsWith("received by both users")).hasSize(4);
    assertThat(output).contains("All integrations work, and the databases are isolated");
  }
}
