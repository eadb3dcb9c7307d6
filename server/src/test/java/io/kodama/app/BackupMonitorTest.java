package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupMonitorTest {

  private static final Instant NOON = Instant.parse("2026-05-01T12:00:00Z");

  @TempDir private Path folder;

  private void file(String name, String content, Instant changed) throws IOException {
    Path file = Files.writeString(folder.resolve(name), content);
    Files.setLastModifiedTime(file, FileTime.from(changed));
  }

  @Test
  void shouldIgnoreEmptyAndHiddenFiles() throws IOException {
    assertThat(BackupMonitor.backupTimesIn(folder)).isEmpty();

    file("monday.sql", "CREATE", NOON);
    file("sunday.sql", "CREATE", NOON.minusSeconds(86_400));
    file("failed.sql", "", NOON.plusSeconds(1));
    file(".hidden", "x", NOON.plusSeconds(1));

    assertThat(BackupMonitor.backupTimesIn(folder))
        .containsExactlyInAnyOrder(NOON, NOON.minusSeconds(86_400));
  }

  @Test
  void shouldCountBaseBackupsButNotWalArchive() throws IOException {
    Files.createDirectories(folder.resolve("wal"));
    Path copy = Files.createDirectories(folder.resolve("base/2026-05-01T12:00:00Z"));
    Files.createDirectories(folder.resolve("base/unfinished"));
    Files.setLastModifiedTime(copy, FileTime.from(NOON));

    assertThat(BackupMonitor.backupTimesIn(folder)).containsExactly(NOON);
  }

  @Test
  void shouldFindNoBackupBeforeTheFolderExists() throws IOException {
    assertThat(BackupMonitor.backupTimesIn(folder.resolve("backups"))).isEmpty();
  }

  @Test
  void shouldNotCountTheUploadStore() throws IOException {
    Files.createDirectory(folder.resolve("upload-store"));

    assertThat(BackupMonitor.backupTimesIn(folder)).isEmpty();
  }
}
