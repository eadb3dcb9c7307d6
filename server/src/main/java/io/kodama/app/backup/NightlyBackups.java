package io.kodama.app.backup;

import io.kodama.app.backup.BackupStorage.StoredObject;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.feature.attachments.FileStore;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.config.Config;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules the daily {@link BackupAttempt} of an embedded server. A server that was down at the
 * scheduled time catches up after it starts.
 */
public final class NightlyBackups implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(NightlyBackups.class);
  private static final Job JOB =
      Job.of("nightly-backups", Duration.ofMinutes(1), Job.Option.DELAYED, Job.Option.LONG_RUNNING)
          .skipping(TextKey.SKIPPED_BACKUP);
  private static final Duration RETRY_DELAY = Duration.ofHours(1);

  private final Config config;
  private final LocalTime scheduledTime;
  private final BackupStorage storage;
  private final BackupRetention retention;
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
    this.retention =
        new BackupRetention(
            storage,
            new BackupCatalog(database),
            config.get(BackupSettings.GROUP).keep(),
            clock,
            zone);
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
    BackupStorage storage = BackupStorage.of(backupConfig, metrics);
    return Optional.of(
        new NightlyBackups(config, database, storage, clock, ZoneId.systemDefault()));
  }

  /** Warns immediately if backups cannot be written. The first one starts after a minute. */
  public ScheduledJob start(JobRunner jobs) {
    // A network disk may not respond, which must not delay the server's start.
    Thread.ofPlatform().name("backup-check").daemon().start(this::warnOfProblem);
    ItemGuard guard = jobs.deferringGuard(JOB, uploads.database());
    return jobs.schedule(JOB, () -> backUpIfDue(guard));
  }

  private void warnOfProblem() {
    storage.problem().ifPresent(problem -> LOG.warn("Nightly backups will fail: {}", problem));
  }

  /** Returns the creation times of the stored backups. Blocks. */
  public List<Instant> times() throws IOException {
    return retention.oldestFirst().stream().map(StoredObject::modifiedAt).toList();
  }

  /** Returns the reason and the remedy if the last attempt failed. Thread-safe; does not block. */
  public Optional<String> lastFailure() {
    return lastFailure;
  }

  private void backUpIfDue(ItemGuard guard) throws IOException {
    if (clock.instant().isBefore(notBefore)) {
      return;
    }
    Instant due = lastScheduledTime();
    try {
      if (hasBackupSince(due)) {
        lastFailure = Optional.empty();
        return;
      }
    } catch (IOException | RuntimeException e) {
      throw postpone(e);
    }
    guard.runOne("backup", () -> backUp(due), () -> {});
  }

  private void backUp(Instant due) throws IOException {
    BackupAttempt attempt;
    try {
      attempt = new BackupAttempt(config, retention);
      attempt.run(uploads);
      if (!hasBackupSince(due)) {
        LOG.warn(
            "The new backup in {} is gone or has a wrong modification time, so the next one starts in an hour",
            storage);
        notBefore = clock.instant().plus(RETRY_DELAY);
      }
      lastFailure = Optional.empty();
    } catch (StartupException | IOException | RuntimeException | Error e) {
      throw postpone(e);
    }
    attempt.deleteSuperseded();
  }

  /** The guard takes the result for an outage, so only crashes make it skip a backup. */
  private IOException postpone(Throwable failure) {
    notBefore = clock.instant().plus(RETRY_DELAY);
    if (!isClosed) {
      String reason = storage.problem().orElseGet(() -> explain(failure));
      lastFailure = Optional.of(reason);
      LOG.error("The backup failed and will be retried in an hour: {}", reason);
    }
    return new IOException("the nightly backup failed", failure);
  }

  private boolean hasBackupSince(Instant time) throws IOException {
    return !times().stream().allMatch(time::isAfter);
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

  /** Returns the most recent scheduled time. */
  private Instant lastScheduledTime() {
    ZonedDateTime now = clock.instant().atZone(zone);
    ZonedDateTime today = now.with(scheduledTime);
    return (today.isAfter(now) ? today.minusDays(1) : today).toInstant();
  }

  /** A backup in progress is aborted when the database stops. */
  @Override
  public void close() {
    isClosed = true;

    storage.close();
  }
}
