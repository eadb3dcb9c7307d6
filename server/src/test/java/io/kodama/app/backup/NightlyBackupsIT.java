package io.kodama.app.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.app.Server;
import io.kodama.app.TestServers;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.feature.attachments.FileStore;
import io.kodama.model.Attachment;
import io.kodama.model.DraftBuilder;
import io.kodama.model.FileId;
import io.kodama.model.UserId;
import io.kodama.platform.config.Config;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.jobs.TestJobs;
import io.kodama.platform.runtime.FileTree;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class NightlyBackupsIT {

  private static final ZoneId TOKYO = ZoneId.of("Asia/Tokyo");

  /** 04:00 in Tokyo. */
  private static final Instant MONDAY = Instant.parse("2026-05-03T19:00:00Z");

  @TempDir private static Path data;
  private static Server server;

  @TempDir private Path folder;

  private Instant now = MONDAY;

  /** Holds the catalog and the list of uploads, so that each test starts with empty ones. */
  private final StoreFixture store = new StoreFixture();

  @AfterEach
  void closeStore() {
    store.close();
  }

  @BeforeAll
  static void startServer() throws Exception {
    server = TestServers.start(data);
    TestServers.api(server).register("ann", "staple in the rain", null);
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  /** A destination whose disk fails when the finished backup is moved to it. */
  private static final class FailingDestination extends FolderBackupStorage {

    FailingDestination(Path folder) {
      super(folder);
    }

    @Override
    public void store(Path draft, String name) throws IOException {
      throw new IOException("the disk is gone");
    }
  }

  /** Creates the backup job with the test clock, which determines the age of the files. */
  private NightlyBackups backups(Config config, BackupStorage destination) {
    return new NightlyBackups(config, store.database, destination, () -> now, TOKYO);
  }

  private List<String> backupFiles() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("backups"))) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  private ScheduledJob job(NightlyBackups backups) {
    return backups.start(TestJobs.manual(new Metrics(), () -> now));
  }

  private void runIfDue(NightlyBackups backups) {
    TestJobs.run(job(backups));
  }

  @Test
  void shouldKeepOneVerifiedBackupPerDayForRetentionPeriod() throws Exception {
    store.database.installation().getOrSet("backup.full-archives", "true");

    Config config =
        TestServers.config(
            data,
            Map.of(
                "backup.at", "03:30",
                "backup.keep", "2d",
                "backup.dir", folder.resolve("backups").toString()));
    try (NightlyBackups backups =
        backups(config, new FolderBackupStorage(config.get(BackupSettings.GROUP).dir()))) {

      runIfDue(backups);
      assertThat(backupFiles()).containsExactly("kodama-2026-05-04T04-00.tar.gz");
      now = MONDAY.plus(Duration.ofHours(23));
      runIfDue(backups);
      assertThat(backupFiles()).as("no backup before 03:30").hasSize(1);

      for (int day = 1; day < 4; day++) {
        now = MONDAY.plus(Duration.ofDays(day));
        runIfDue(backups);
      }
      Files.writeString(folder.resolve("backups/notes.txt"), "not ours");
      assertThat(backups.times()).hasSize(3);
    }
    assertThat(backupFiles())
        .containsExactly(
            "kodama-2026-05-05T04-00.tar.gz",
            "kodama-2026-05-06T04-00.tar.gz",
            "kodama-2026-05-07T04-00.tar.gz",
            "notes.txt");
    assertThat(data).isDirectoryNotContaining(path -> path.toString().contains("check"));
    assertThat(
            RestoreCheck.run(
                folder.resolve("backups/kodama-2026-05-07T04-00.tar.gz"),
                AgeIdentities.NONE,
                folder.resolve("again"),
                data))
        .isZero();
  }

  private String storeOldBackup(int day) throws IOException {
    String name = "kodama-2026-01-%02dT04-00.tar.gz".formatted(day);
    Path file = Files.createFile(Files.createDirectories(folder.resolve("backups")).resolve(name));
    Files.setLastModifiedTime(file, FileTime.from(MONDAY.minus(Duration.ofDays(100L - day))));
    return name;
  }

  @Test
  void shouldKeepExpiredBackupsWithDataThatTheServerLacks() throws IOException {
    BackupCatalog catalog = new BackupCatalog(store.database);
    catalog.add(storeOldBackup(1), 0);
    String lastWithAllUploads = storeOldBackup(2);
    catalog.add(lastWithAllUploads, 0);
    String unknownToTheDatabase = storeOldBackup(3);
    UserId ann = store.user();
    Attachment lost =
        new Attachment(new FileId(1), "plan.txt", "text/plain", 4, null, null, List.of());
    store.files().registerPending(lost.fileId());
    store
        .files()
        .add(
            new FileStore.NewFile(
                lost, store.group(List.of(ann)), ann, ByteBuffer.allocate(32), now));

    try (NightlyBackups backups =
        backups(
            TestServers.config(data, Map.of("backup.at", "3:30")),
            new FolderBackupStorage(folder.resolve("backups")))) {
      runIfDue(backups);
    }

    assertThat(backupFiles())
        .containsExactly(
            "." + lastWithAllUploads + ".keep",
            "." + unknownToTheDatabase + ".keep",
            lastWithAllUploads,
            unknownToTheDatabase,
            "kodama-2026-05-04T04-00.dedup.tar.gz",
            "upload-store");
  }

  @Test
  void shouldAdoptOnlyBackupsFromTheTimeInWhichTheDatabaseWasUsed() {
    UserId ann = store.user();
    store.messages.append(
        List.of(new DraftBuilder(store.group(List.of(ann)), ann, "x", MONDAY).build()));
    BackupCatalog catalog = new BackupCatalog(store.database);

    catalog.adoptOnce(
        List.of(
            new BackupStorage.StoredObject("before the first user", 0, Instant.EPOCH),
            new BackupStorage.StoredObject("in use", 0, MONDAY.minusSeconds(1)),
            new BackupStorage.StoredObject("after the last message", 0, MONDAY.plusSeconds(1)),
            new BackupStorage.StoredObject("newest", 0, MONDAY.plusSeconds(2))));

    assertThat(catalog.names()).containsExactly("in use");
  }

  @Test
  void shouldReplaceOnlyOlderPreUpgradeBackups() throws Exception {
    Path copies = Files.createDirectory(data.resolve("before-upgrade"));
    for (String name :
        List.of("kodama-schema-9.tar.gz", "kodama-schema-74.tar.gz", "mine.tar.gz")) {
      Files.createFile(copies.resolve(name));
    }

    PreUpgradeBackup.write(TestServers.config(data, Map.of()), "50");

    assertThat(copies.toFile().list())
        .containsExactlyInAnyOrder(
            "kodama-schema-50.tar.gz", "kodama-schema-74.tar.gz", "mine.tar.gz");
  }

  @Test
  void shouldLeaveNoFilesWhenDestinationFails() throws Exception {

    Config config = TestServers.config(data, Map.of("backup.at", "3:30"));
    BackupStorage failing = new FailingDestination(folder.resolve("backups"));
    try (NightlyBackups backups = backups(config, failing)) {
      assertThat(server.port()).isPositive();
      assertThat(job(backups).runNow().failure()).hasRootCauseMessage("the disk is gone");
    }
    assertThat(backupFiles()).isEmpty();
  }

  @Test
  void shouldReportAFailedBackup() throws IOException {
    Config config = TestServers.config(folder, Map.of("backup.at", "3:30"));
    BackupStorage destination =
        new FolderBackupStorage(Files.createFile(folder.resolve("not-a-directory")));
    try (NightlyBackups backups = backups(config, destination)) {
      assertThat(job(backups).runNow().failure()).isNotNull();
      runIfDue(backups); // not retried within an hour
      assertThat(backups.lastFailure().orElseThrow()).contains("is a file", "Choose another path");
    }
  }

  @Test
  void shouldDetectCorruptedBackup() throws Exception {

    Path file = folder.resolve("kodama.tar.gz");
    BackupWriter.write(TestServers.config(data, Map.of()), file);
    try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
      bytes.seek(bytes.length() / 2);
      int one = bytes.read();
      bytes.seek(bytes.length() / 2);
      bytes.write(one ^ 1);
    }
    assertThatThrownBy(
            () -> RestoreCheck.run(file, AgeIdentities.NONE, folder.resolve("trial"), data))
        .hasMessageContaining("kodama.tar.gz");
    assertThat(folder.resolve("trial")).doesNotExist();
  }

  @Test
  void shouldDeleteExpiredBackupsToMakeRoom() throws IOException {
    Path disk = folder.resolve("backups");
    for (int day = 1; day <= 3; day++) {
      Path old = disk.resolve(storeOldBackup(day));
      FileTime time = Files.getLastModifiedTime(old);
      try (RandomAccessFile file = new RandomAccessFile(old.toFile(), "rw")) {
        file.setLength(70 << 20);
      }
      Files.setLastModifiedTime(old, time);
    }
    Files.createFile(disk.resolve("..kodama-2026-01-04T04-00.tar.gz.unfinished"));
    BackupStorage small =
        new FolderBackupStorage(disk) {
          @Override
          public long freeBytes() throws IOException {
            return (1_200L << 20) - FileTree.size(disk);
          }
        };

    try (NightlyBackups backups =
        backups(
            TestServers.config(data, Map.of("backup.at", "3:30", "backup.deduplicate", "false")),
            small)) {
      runIfDue(backups);
    }

    assertThat(backupFiles())
        .containsExactly(
            ".kodama-2026-01-03T04-00.tar.gz.keep",
            "kodama-2026-01-03T04-00.tar.gz",
            "kodama-2026-05-04T04-00.tar.gz");
  }
}
