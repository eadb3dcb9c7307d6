package io.kodama.app.backup;

import io.kodama.feature.attachments.FileStore;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.DiskSpace;
import io.kodama.platform.runtime.FileTree;
import io.kodama.platform.runtime.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.ZonedDateTime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes room for one nightly backup, and writes, verifies and stores it. Blocking and not
 * thread-safe.
 */
final class BackupAttempt {

  private static final Logger LOG = LoggerFactory.getLogger(BackupAttempt.class);

  /** Space that is kept free for messages. */
  private static final long RESERVE_BYTES = 1L << 30;

  private final Config config;
  private final BackupRetention retention;
  private final BackupStorage storage;
  private final Path checkDirectory;
  private final ZonedDateTime start;
  private final boolean isDeduplicated;
  private final AgeRecipients.Verifiable keys;
  private final UploadSnapshot snapshot;

  BackupAttempt(Config config, BackupRetention retention) throws IOException {
    BackupConfig settings = config.get(BackupSettings.GROUP);
    AgeRecipients recipients = AgeRecipients.of(settings);
    this.config = config;
    this.retention = retention;
    storage = retention.storage();
    checkDirectory = config.dataDir().resolve("backup-check");
    start = retention.clock().instant().atZone(retention.zone());
    isDeduplicated = settings.deduplicate().orElseGet(retention.catalog()::deduplicatesByDefault);
    keys = recipients.withEphemeralKey();
    // A copy is reused only for the same recipients, so each key decrypts all of its backups.
    snapshot =
        new UploadSnapshot(
            config,
            new BackupUploadStore(storage),
            keys,
            retention.catalog().uploadSecret() + recipients.canonical());
  }

  void run(FileStore uploads) throws StartupException, IOException {
    deleteTemporaryFiles(); // left by a crash
    try {
      long databaseBytes = FileTree.size(config.dataDir().resolve("postgres").resolve("data"));
      makeRoom(databaseBytes);
      String name =
          BackupNames.of(start, isDeduplicated, config.get(BackupSettings.GROUP).isEncrypted());
      Path tempFile = storage.stagingDirectory().resolve("." + name);
      long bytes =
          BackupWriter.write(
              config,
              tempFile,
              keys.recipients(),
              isDeduplicated ? snapshot::addTo : BackupWriter.allUploads(config));
      requireFreeSpace(
          config.dataDir(),
          DiskSpace.of(config.dataDir()).freeBytes(),
          databaseBytes,
          "Free up space there for the test restore.");
      long messages =
          RestoreCheck.run(tempFile, keys.identities(), checkDirectory, config.dataDir());
      long missingUploads = MissingUploads.count(config, uploads);
      if (isDeduplicated) {
        new BackupUploadStore(storage).putReferences(name, snapshot.ids());
      }
      stamp(tempFile);
      storage.store(tempFile, name);
      retention.add(name, missingUploads);
      LOG.info(
          "Wrote the backup {} ({} MB before compression, {} messages), verified by a test restore",
          name,
          bytes / 1_000_000,
          messages);
    } finally {
      deleteTemporaryFiles();
    }
  }

  /** Deletes the backups that were kept until this one was stored. */
  void deleteSuperseded() throws IOException {
    if (retention.deleteExpired()) {
      retention.deleteUnreferencedUploads(snapshot.ids());
    }
    retention.warnOfKeptBackups();
  }

  private void makeRoom(long databaseBytes) throws IOException {
    retention.catalog().adoptOnce(retention.oldestFirst());
    if (isDeduplicated) {
      snapshot.compareWithStore(start.toLocalDate());
    }
    long required =
        databaseBytes / 2
            + (isDeduplicated ? snapshot.requiredBytes() : UploadFiles.totalBytes(config));
    try {
      retention.deleteExpired();
      retention.deleteUnreferencedUploads(snapshot.ids());
      retention.pinUnlisted();
      // The test restore may be on the same disk.
      if (!storage.isRemote() && storage.freeBytes() < required + databaseBytes + RESERVE_BYTES) {
        retention.deleteUnpinned();
        retention.deleteUnreferencedUploads(snapshot.ids());
      }
    } catch (IOException e) {
      // A storage that forbids deletions must still get its backup.
      LOG.warn(
          "Failed to delete expired backups in {}: {}", storage, StartupException.rootMessage(e));
    }
    requireFreeSpace(
        storage.stagingDirectory(),
        storage.freeBytes(),
        required,
        (storage.isRemote()
                ? "Free up space, or set files.s3.drafts to another disk."
                : "Free up space, shorten backup.keep, or set backup.dir to another disk.")
            + (isDeduplicated ? "" : " With backup.deduplicate, backups need less space."));
  }

  private static void requireFreeSpace(Path folder, long free, long bytes, String remedy)
      throws IOException {
    if (free < bytes + RESERVE_BYTES) {
      throw new IOException(
          "%s has %,d MB free, but the backup may need %,d MB. %s"
              .formatted(folder, free / 1_000_000, (bytes + RESERVE_BYTES) / 1_000_000, remedy));
    }
  }

  private void stamp(Path archive) {
    try {
      Files.setLastModifiedTime(archive, FileTime.from(retention.clock().instant()));
    } catch (IOException e) {
      LOG.debug("The file system of {} sets modification times itself", archive, e);
    }
  }

  private void deleteTemporaryFiles() throws IOException {
    FileTree.delete(checkDirectory);
    for (Path file : FileTree.list(storage.stagingDirectory(), ".*")) {
      if (BackupNames.isTemporary(String.valueOf(file.getFileName()))) {
        Files.deleteIfExists(file);
      }
    }
  }
}
