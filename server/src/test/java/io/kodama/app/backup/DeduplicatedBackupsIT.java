package io.kodama.app.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.app.Server;
import io.kodama.app.TestServers;
import io.kodama.app.backup.BackupStorage.StoredObject;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.local.S3Server;
import io.kodama.platform.blob.s3.TestS3Server;
import io.kodama.platform.config.Config;
import io.kodama.platform.jobs.TestJobs;
import io.kodama.platform.runtime.FileTree;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests nightly backups with shared uploads, in a directory and in a real S3 server. */
@Tag("system")
@Requires(Program.AGE)
class DeduplicatedBackupsIT {

  @TempDir private static Path data;
  private static Server server;

  @TempDir private Path folder;

  private final StoreFixture store = new StoreFixture();
  private final Map<String, String> settings = new HashMap<>();
  private final Map<String, String> newMachine = new HashMap<>();
  private ZonedDateTime now = ZonedDateTime.parse("2026-05-04T04:00Z");
  private BackupStorage storage;

  @BeforeAll
  static void startServer() throws Exception {
    server = TestServers.start(data);
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  @AfterEach
  void close() {
    store.close();
    storage.close();
  }

  private Config config() {
    return TestServers.config(data, settings);
  }

  private void useDestination(boolean isS3) {
    settings.putAll(
        Map.of(
            "backup.at",
            "3:30",
            "backup.dir",
            folder + "/backups",
            "files.dir",
            folder + "/files"));
    if (isS3) {
      newMachine.putAll(
          Map.of(
              "files.s3.endpoint",
              "http://127.0.0.1:" + TestS3Server.port(),
              "files.s3.access-key",
              S3Server.ACCESS_KEY,
              "files.s3.secret-key",
              S3Server.SECRET_KEY,
              "files.s3.timeout",
              "60s"));
      settings.putAll(newMachine);
      settings.putAll(
          Map.of("backup.s3.bucket", S3Server.BUCKET, "backup.s3.prefix", UUID.randomUUID() + "/"));
    }
    storage = BackupStorage.of(config().get(BackupSettings.GROUP), new Metrics());
  }

  private Path encryptToNewKey() throws Exception {
    Path key = folder.resolve("key-" + UUID.randomUUID());
    settings.put("backup.encryption.recipients", AgeProgram.generateKey(key));
    return key;
  }

  private Path upload(int id, int size) throws IOException {
    byte[] content = new byte[size];
    new SplittableRandom(id).nextBytes(content);
    return Files.write(
        Files.createDirectories(folder.resolve("files/%02x".formatted(id % 256)))
            .resolve(String.valueOf(id)),
        content);
  }

  /** Returns the location of the new archive. */
  private String backUpAfterDays(int days) throws IOException {
    now = now.plusDays(days);
    BackupConfig config = config().get(BackupSettings.GROUP);
    try (NightlyBackups backups =
        new NightlyBackups(
            config(),
            store.database,
            BackupStorage.of(config, new Metrics()),
            now::toInstant,
            now.getZone())) {
      TestJobs.run(backups.start(TestJobs.manual(new Metrics(), now::toInstant)));
      assertThat(backups.times()).endsWith(now.toInstant());
    }
    return storage
        + (storage.isRemote() ? "" : "/")
        + BackupNames.of(now, true, config.isEncrypted());
  }

  /** Returns the stored uploads, smallest first. */
  private List<StoredObject> copies() throws IOException {
    List<StoredObject> all = new ArrayList<>();
    for (int shard = 0; shard < BackupUploadStore.SHARDS; shard++) {
      all.addAll(storage.list("upload-store/%x/".formatted(shard)));
    }
    all.sort(Comparator.comparingLong(StoredObject::size));
    return all;
  }

  private List<String> restore(String archive, List<Path> keys, boolean skipsMissing)
      throws Exception {
    FileTree.delete(folder.resolve("restored"));
    return BackupRestorer.restore(
        TestServers.config(folder.resolve("restored"), newMachine), archive, keys, skipsMissing);
  }

  private void assertRestoresAllUploads(String archive, List<Path> keys) throws Exception {
    restore(archive, keys, false);
    UploadFiles.forEach(
        config(),
        (path, file) ->
            assertThat(Files.mismatch(file, folder.resolve("restored/files/" + path)))
                .as(path)
                .isEqualTo(-1));
  }

  @ParameterizedTest(name = "encrypted in S3: {0}")
  @ValueSource(booleans = {false, true})
  void shouldShareRepairAndExpireUploads(boolean isS3) throws Exception {
    useDestination(isS3);
    List<Path> keys = isS3 ? List.of(encryptToNewKey()) : List.of();
    upload(0, 0);
    upload(1, 1_000);
    upload(2, 2_000);
    Path deleted = upload(3, 100_000);
    String first = backUpAfterDays(0);
    List<StoredObject> copies = copies();

    storage.delete(copies.get(1).name());
    storage.store(
        Files.write(storage.createTempFile(), new byte[(int) copies.get(2).size()]),
        copies.get(2).name());
    assertThatThrownBy(() -> restore(first, keys, false))
        .hasMessageContaining("2 of its 4 uploads, such as 01/1, are missing or damaged");
    assertThat(folder.resolve("restored/postgres")).doesNotExist();
    assertThat(restore(first, keys, true)).containsExactly("01/1", "02/2");

    Files.delete(deleted);
    String second = backUpAfterDays(1);
    assertThat(copies()).hasSize(4).contains(copies.get(0), copies.get(3));
    assertRestoresAllUploads(first, keys);
    assertThat(folder.resolve("restored/files/03/3")).hasSize(100_000);

    backUpAfterDays(14);
    assertThat(copies()).hasSize(3);
    assertThat(storage.list("upload-store/")).hasSize(2);
    assertRestoresAllUploads(second, keys);
    assertThatThrownBy(() -> restore(first, keys, false)).hasMessageContaining("no such");
  }

  @Test
  void shouldEncryptEveryKindOfBackupToTheCurrentKey() throws Exception {
    useDestination(false);
    Path upload = upload(1, 1_000);
    encryptToNewKey();
    backUpAfterDays(0);
    Path key = encryptToNewKey();
    Path manual = folder.resolve("manual.tar.gz.age");

    String nightly = backUpAfterDays(15);
    BackupWriter.write(config(), manual);
    PreUpgradeBackup.write(config(), "50");

    assertThat(copies()).hasSize(1);
    assertThat(upload)
        .hasBinaryContent(
            AgeProgram.run("age", "-d", "-i", key, storage + "/" + copies().getFirst().name()));
    Path decrypted = folder.resolve("decrypted.tar.gz");
    for (Path archive :
        List.of(
            Path.of(nightly), data.resolve("before-upgrade/kodama-schema-50.tar.gz.age"), manual)) {
      Files.write(decrypted, AgeProgram.run("age", "-d", "-i", key, archive));
    }
    assertRestoresAllUploads(decrypted.toString(), List.of());
  }

  @Tag("long")
  @Test
  void shouldFitFourteenBackupsInADirectory() throws Exception {
    useDestination(false);
    assertFourteenBackupsOfTwoGigabytesFitInThree();
  }

  @Tag("long")
  @Test
  void shouldFitFourteenBackupsInS3() throws Exception {
    useDestination(true);
    assertFourteenBackupsOfTwoGigabytesFitInThree();
  }

  private void assertFourteenBackupsOfTwoGigabytesFitInThree() throws Exception {
    for (int id = 0; id < 500; id++) {
      upload(id, 4_000_000);
    }
    List<String> archives = new ArrayList<>();
    for (int night = 0; night < 14; night++) {
      archives.add(backUpAfterDays(1));
    }

    long bytes =
        Stream.of(copies(), storage.list(""), storage.list("upload-store/"))
            .flatMap(List::stream)
            .mapToLong(StoredObject::size)
            .sum();
    System.out.printf("14 backups in %s: %,d bytes%n", storage, bytes);
    assertThat(storage.list("")).hasSize(14);
    assertThat(bytes).isLessThan(3_000_000_000L);
    assertRestoresAllUploads(archives.getFirst(), List.of());
  }
}
