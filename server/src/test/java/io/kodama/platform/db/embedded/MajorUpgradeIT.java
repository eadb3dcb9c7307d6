package io.kodama.platform.db.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

@EnabledIf("io.kodama.platform.db.embedded.OlderPostgres#isThere")
@Tag("system")
class MajorUpgradeIT {

  @TempDir private Path folder;

  /** Starts and stops the embedded database once, in a process that can be killed. */
  static final class StartOnce {

    public static void main(String[] arguments) throws IOException {
      EmbeddedPostgres.start(Path.of(arguments[0])).close();
    }
  }

  @Test
  void shouldUpgradeAllDataDespiteRepeatedKills() throws Exception {
    OlderPostgres.fill(folder, 30_000);
    Random random = new Random(17);
    int killed = 0;
    for (int attempt = 0; attempt < 4; attempt++) {
      Process start = start();
      if (!start.waitFor(300 + random.nextInt(2_500), TimeUnit.MILLISECONDS)) {
        start.destroyForcibly().waitFor();
        killed++;
      }
    }
    assertThat(killed).isPositive();

    List<String> upgraded;
    try (EmbeddedPostgres postgres = EmbeddedPostgres.start(folder)) {
      upgraded = content(postgres);
    }

    assertThat(Files.readString(folder.resolve("postgres/data/PG_VERSION"))).startsWith("18");
    assertThat(folder.resolve("postgres/next")).doesNotExist();
    Path old = folder.resolve("postgres/old-17/data");
    assertThat(old.resolve("PG_VERSION")).hasContent("17");
    assertThat(upgraded)
        .anyMatch(table -> table.startsWith("messages 30000 "))
        .contains("codes_code_id_seq 3");
    assertThat(upgraded).isEqualTo(OlderPostgres.contentOf(old));
  }

  private Process start() throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            StartOnce.class.getName(),
            folder.toString())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  private static List<String> content(EmbeddedPostgres postgres) throws Exception {
    return OlderPostgres.content(postgres.jdbcUrl(), postgres.user(), postgres.password());
  }

  @Test
  void shouldReportMissingBinariesAndKeepData() throws Exception {
    OlderPostgres.fill(folder, 100);
    PostgresDirectory postgres = PostgresDirectory.open(folder);
    Path binaries = PostgresBinaries.find(postgres.path(), "17").orElseThrow().resolveSibling("");
    Path away = Files.move(binaries, folder.resolve("away"));

    assertThatThrownBy(() -> EmbeddedPostgres.start(folder))
        .isInstanceOf(UnusableDataDirectoryException.class)
        .hasMessageContaining("PostgreSQL 17, whose binaries are missing");

    assertThat(postgres.data().resolve("PG_VERSION")).hasContent("17");

    // The upgrade then succeeds, even without the marker and the password.
    Files.move(away, binaries);
    Files.delete(folder.resolve("postgres/initialised"));
    Files.delete(folder.resolve("postgres/password"));

    try (EmbeddedPostgres upgraded = EmbeddedPostgres.start(folder)) {
      assertThat(content(upgraded)).anyMatch(table -> table.startsWith("messages 100 "));
    }
  }
}
