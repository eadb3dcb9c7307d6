package io.kodama.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code backup prune} on base backups that have only the files that it reads. */
@Tag("system")
@Requires(Program.POSTGRESQL)
class BackupPruneIT {

  @TempDir private Path folder;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "next night,        system-a, 1, 1/2000028, 0/0,       100000, true",
    "failover,          system-a, 2, 1/2000028, 0/A000000, 100000, true",
    "restored backup,   system-a, 2, 1/2000028, 0/3000000, 100000, false",
    "restored snapshot, system-a, 1, 0/3000028, 0/0,       100000, false",
    "new instance,      system-b, 1, 1/2000028, 0/0,       100000, false",
    "emptied database,  system-a, 1, 1/2000028, 0/0,       100,    false"
  })
  void shouldDeleteOnlySupersededBackups(
      String event,
      String system,
      int timeline,
      String start,
      String branch,
      int bytes,
      boolean isSuperseded)
      throws IOException {
    Path sibling = Files.createDirectory(folder.resolve("my"));
    Path old = baseBackup(1, "system-a", 1, "0/9000028", 100_000);
    Path next = baseBackup(2, system, timeline, start, bytes);
    write(next.resolve("pg_wal/00000002.history"), "1\t" + branch + "\t" + event + "\n");

    if (!isSuperseded) {
      assertThatThrownBy(this::prune)
          .hasMessageContainingAll("Nothing was deleted", next + ".accepted");
      assertThat(old).exists();
      Files.createFile(Path.of(next + ".accepted"));
    }
    prune();

    assertThat(old).doesNotExist();
    assertThat(next).exists();
    assertThat(sibling).as("the directory named by the path before its space").exists();
  }

  @Test
  void shouldDetectRestoreThatReusedTimelineNumber() throws IOException {
    Path old = baseBackup(1, "system-a", 2, "0/7000028", 100);
    Path next = baseBackup(2, "system-a", 2, "0/8000028", 100);
    write(old.resolve("pg_wal/00000002.history"), "1\t0/60000A0\n");
    write(next.resolve("pg_wal/00000002.history"), "1\t0/5000000\n");

    assertThatThrownBy(this::prune).hasMessageContaining("Nothing was deleted");
    assertThat(old).exists();
  }

  private Path baseBackup(int day, String system, int timeline, String start, int bytes)
      throws IOException {
    Path copy = folder.resolve("my backups/base/2026-05-0%dT03:00:00Z".formatted(day));
    write(copy.resolve("global/pg_control"), system);
    write(copy.resolve("base/16384/16385"), "x".repeat(bytes));
    write(
        copy.resolve("backup_label"),
        "START WAL LOCATION: %s (file %024d)%nSTART TIMELINE: %d%n"
            .formatted(start, day, timeline));
    return copy;
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private void prune() throws IOException {
    Files.createDirectories(folder.resolve("my backups/wal"));
    SystemPrograms.output(
        Duration.ofMinutes(1),
        Map.of(),
        "bash",
        "../postgres/backup",
        "prune",
        folder + "/my backups",
        "1");
  }
}
