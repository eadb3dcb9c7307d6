package io.kodama.app.backup;

import io.kodama.app.backup.BackupStorage.StoredBackup;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.feature.attachments.FileStore;
import io.kodama.platform.config.Config;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.runtime.FileTree;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backs up an embedded server daily. Each backup is verified by a test restore before it is stored
 * and expired ones in the {@link BackupCatalog} are deleted. A server that was down at the
 * scheduled time catches up after it starts.
 */
public final class NightlyBackups implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(NightlyBackups.class);
  private static final Job JOB =
      Job.of(
          "nightly-backups",
          Duration.ofMinutes(1),
          "Writes and verifies the daily backup when it is due, and deletes expired backups.",
          Job.Option.DELAYED,
          Job.Option.LONG_RUNNING);
  private static final Duration RETRY_DELAY = Duration.ofHours(1);

  /** Space that is kept free for messages. */
  private static final long RESERVE_BYTES = 1L << 30;

  private final Config config;
  private final LocalTime scheduledTime;
  private final BackupStorage storage;
  private final BackupCatalog catalog;
  private final FileStore uploads;
  private final InstantSource clock;
  private final ZoneId zone;
  private volatile boolean isClosed;
  private volatile Optional<String> lastFailure = Optional.empty();
  private Instant notBefore = Instant.MIN;

  NightlyBackups(
      Config config,
      ChatDatabase database,
      BackupStorage storage,
      InstantSource clock,
      ZoneId zone) {
    this.config = config;
    this.scheduledTime = config.get(BackupSettings.GROUP).at().orElseThrow();
    this.storage = storage;
    this.catalog = new BackupCatalog(database);
    this.uploads = new FileStore(database);
    this.clock = clock;
    this.zone = zone;
  }

  /**
   * Returns empty if nightly backups are not configured. The caller starts and closes the result.
   */
  public static Optional<NightlyBackups> of(
      Config config, ChatDatabase database, Metrics metrics, InstantSource clock) {
    BackupConfig backupConfig = config.get(BackupSettings.GROUP);
    if (backupConfig.at().isEmpty()) {
      return Optional.empty();
    }
    BackupStorage storage =
        backupConfig
            .s3()
            .<BackupStorage>map(store -> new S3BackupStorage(store, metrics))
            .orElseGet(() -> new FolderBackupStorage(backupConfig.dir()));
    return Optional.of(
        new NightlyBackups(config, database, storage, clock, ZoneId.systemDefault()));
  }

  /** Warns immediately if backups cannot be written. The first one starts after a minute. */
  public ScheduledJob start(JobRunner jobs) {
    // A network disk may not respond, which must not delay the server's start.
    Thread.ofPlatform().name("backup-check").daemon().start(this::warnOfProblem);
    return jobs.schedule(JOB, this::backUpIfDue);
  }

  private void warnOfProblem() {
    storage.problem().ifPresent(problem -> LOG.warn("Nightly backups will fail: {}", problem));
  }

  /** Returns the creation times of the stored backups. Blocks. */
  public List<Instant> times() throws IOException {
    return listOldestFirst().stream().map(StoredBackup::createdAt).toList();
  }

  private List<StoredBackup> listOldestFirst() throws IOException {
    return storage.list().stream()
        .filter(backup -> BackupNames.isArchive(backup.name()))
        .map(backup -> new StoredBackup(backup.name(), storage.createdAt(backup, zone)))
        .sorted(Comparator.comparing(StoredBackup::createdAt))
        .toList();
  }

  /** Returns the reason and the remedy if the last attempt failed. Thread-safe; does not block. */
  public Optional<String> lastFailure() {
    return lastFailure;
  }

  private void backUpIfDue() throws IOException {
    if (clock.instant().isBefore(notBefore)) {
      return;
    }
    try {
      if (times().stream().allMatch(lastScheduledTime()::isAfter)) {
        catalog.adoptOnce(listOldestFirst());
        backUp();
        deleteExpired();
      }
      lastFailure = Optional.empty();
    } catch (StartupException | IOException | RuntimeException | Error e) {
      if (!isClosed) {
        notBefore = clock.instant().plus(RETRY_DELAY);
        String reason = storage.problem().orElseGet(() -> explain(e));
        lastFailure = Optional.of(reason);
        LOG.error("The backup failed and will be retried in an hour: {}", reason);
        throw new IOException("the nightly backup failed", e);
      }
    }
  }

  private static String explain(Throwable failure) {
    String reason =
        failure instanceof StartupException
            ? String.valueOf(failure.getMessage())
            : StartupException.rootMessage(failure);
    return reason
        + (reason.endsWith(".") ? "" : ".")
        + " See \"Backups fail\" in docs/admin/troubleshooting.md.";
  }

  private void stamp(Path archive) {
    try {
      Files.setLastModifiedTime(archive, FileTime.from(clock.instant()));
    } catch (IOException e) {
      LOG.debug("The file system of {} sets modification times itself", archive, e);
    }
  }

  /** Returns the most recent scheduled time. */
  private Instant lastScheduledTime() {
    ZonedDateTime now = clock.instant().atZone(zone);
    ZonedDateTime today = now.with(scheduledTime);
    return (today.isAfter(now) ? today.minusDays(1) : today).toInstant();
  }

  private void backUp() throws StartupException, IOException {
    String name = BackupNames.of(clock.instant().atZone(zone));
    Path tempFile = storage.temporaryPath(name);
    Path checkDirectory = config.dataDir().resolve("backup-check");
    try {
      long database = FileTree.size(config.dataDir().resolve("postgres").resolve("data"));
      long files = config.filesDir().isPresent() ? FileTree.size(config.filesDir().get()) : 0;
      requireFreeSpace(tempFile.resolveSibling(""), database / 2 + files);
      long bytes = BackupWriter.write(config, tempFile);
      requireFreeSpace(config.dataDir(), database);
      long messages = RestoreCheck.run(tempFile, checkDirectory);
      long missingUploads = MissingUploads.count(config, uploads);
      stamp(tempFile);
      storage.store(tempFile, name);
      catalog.add(name, missingUploads);
      LOG.info(
          "Wrote the backup {} ({} MB before compression, {} messages), verified by a test restore",
          name,
          bytes / 1_000_000,
          messages);
    } finally {
      Files.deleteIfExists(tempFile);
    }
  }

  private static void requireFreeSpace(Path folder, long bytes) throws IOException {
    long free = Files.getFileStore(folder).getUsableSpace();
    if (free < bytes + RESERVE_BYTES) {
      throw new IOException(
          "%s has %,d MB free, but the backup may need %,d MB. Free up space, or set backup.dir to another disk."
              .formatted(folder, free / 1_000_000, (bytes + RESERVE_BYTES) / 1_000_000));
    }
  }

  private void deleteExpired() throws IOException {
    Instant cutoff = clock.instant().minus(config.get(BackupSettings.GROUP).keep());
    List<StoredBackup> oldestFirst = listOldestFirst();
    Set<String> superseded = catalog.names();
    for (StoredBackup backup : oldestFirst.subList(0, Math.max(0, oldestFirst.size() - 1))) {
      if (!backup.createdAt().isBefore(cutoff)) {
        break;
      }
      if (superseded.contains(backup.name())) {
        storage.delete(backup.name());
        catalog.remove(backup.name());
      } else {
        LOG.warn(
            "Keeping the expired backup {}, because it may have data that this server lacks. Delete it when you no longer need it",
            backup.name());
      }
    }
  }

  /** A backup in progress is aborted when the database stops. */
  @Override
  public void close() {
    isClosed = true;

    storage.close();
  }
}
