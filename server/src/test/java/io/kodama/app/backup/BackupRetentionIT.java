package io.kodama.app.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.postgres.StoreFixture;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Set;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class BackupRetentionIT {

  private static final ZonedDateTime NOW = ZonedDateTime.parse("2026-05-04T04:00Z");

  @TempDir private Path folder;

  private final StoreFixture store = new StoreFixture();
  private final BackupCatalog catalog = new BackupCatalog(store.database);
  private BackupRetention retention;
  private BackupUploadStore uploads;

  @BeforeEach
  void open() {
    uploads = new BackupUploadStore(new FolderBackupStorage(folder));
    retention =
        new BackupRetention(
            uploads.storage(), catalog, Duration.ofDays(14), NOW::toInstant, NOW.getZone());
  }

  @AfterEach
  void close() {
    store.close();
  }

  /** Stores a backup with one upload, whose id is the age. */
  private String backup(int ageDays) throws IOException {
    String name = BackupNames.of(NOW.minusDays(ageDays), true, false);
    uploads.put(ageDays, uploads.storage().createTempFile(), false, List.of());
    uploads.putReferences(name, new long[] {ageDays});
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(folder.resolve(name)))) {
      out.write(1);
    }
    Files.setLastModifiedTime(
        folder.resolve(name), FileTime.from(NOW.minusDays(ageDays).toInstant()));
    return name;
  }

  private String damaged(String name) throws IOException {
    FileTime time = Files.getLastModifiedTime(folder.resolve(name));
    Files.setLastModifiedTime(Files.writeString(folder.resolve(name), "damaged"), time);
    return name;
  }

  private Set<Long> keptUploads(long... inUse) throws IOException {
    retention.deleteUnreferencedUploads(inUse);
    return uploads.copies(0).keySet();
  }

  @Test
  void shouldKeepTheNewestVerifiedBackupThatIsStillReadable() throws IOException {
    catalog.add(backup(60), 0);
    catalog.add(backup(59), 0);
    catalog.add(damaged(backup(58)), 0);
    backup(57);
    catalog.add(backup(-400), 0);

    retention.deleteExpired();

    assertThat(keptUploads()).containsExactlyInAnyOrder(59L, 58L, 57L);
  }

  @Test
  void shouldKeepTheLastGoodBackupOfEachLostDatabaseOnAFullDisk() throws IOException {
    backup(60);
    backup(59);
    damaged(backup(58));
    retention.pinUnlisted();
    backup(40);
    backup(39);
    retention.pinUnlisted();
    catalog.add(backup(1), 0);

    assertThat(retention.deleteExpired()).isFalse();
    retention.deleteUnpinned();

    assertThat(keptUploads()).containsExactlyInAnyOrder(59L, 39L, 1L);
  }

  @Test
  void shouldCollectOnlyUploadsThatNoBackupCanNeed() throws IOException {
    Files.delete(folder.resolve(backup(60))); // a crash during its deletion
    Files.delete(folder.resolve(backup(2))); // moved away, or a crash before it was stored
    String renamed = backup(50);
    Files.move(folder.resolve(renamed), folder.resolve("keep-" + renamed));
    uploads.put(7, uploads.storage().createTempFile(), false, List.of());
    uploads.put(8, uploads.storage().createTempFile(), false, List.of());
    Path foreign = Files.createFile(folder.resolve("upload-store/0/notes.txt"));

    assertThat(keptUploads(7)).containsExactlyInAnyOrder(2L, 50L, 7L);
    assertThat(foreign).exists();

    String list = damaged("upload-store/" + renamed + ".refs");
    assertThat(keptUploads()).containsExactlyInAnyOrder(2L, 50L, 7L);
    Files.delete(folder.resolve(list));
    assertThat(keptUploads()).containsExactlyInAnyOrder(2L, 50L, 7L);
  }
}
