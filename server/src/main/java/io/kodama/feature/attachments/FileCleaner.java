package io.kodama.feature.attachments;

import io.kodama.core.installation.InstallationIdentityStore;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.jobs.Job;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the blobs of unreferenced files, and files that were not attached to a message in time.
 * Several instances can run concurrently, because deletion is idempotent.
 *
 * <p>It deletes only what the database lists as deleted or abandoned, never a blob that the
 * database does not know. A copy of a database keeps the blobs that the original may still use.
 */
final class FileCleaner {

  private static final Logger LOG = LoggerFactory.getLogger(FileCleaner.class);
  static final Job JOB =
      Job.of("file-cleanup", Duration.ofSeconds(5), Job.Option.DELAYED, Job.Option.LEASED)
          .formerly("file-remover")
          .skipping(TextKey.SKIPPED_CLEANUP);

  /**
   * Longer than the window for attaching a file, because a message can wait for a worker after its
   * ack.
   */
  private static final Duration UNATTACHED_TTL = Attachment.MAX_UNATTACHED_AGE.multipliedBy(2);

  /** A deletion that is later than this was not merely delayed by a restart. */
  private static final Duration OVERDUE_AFTER = Duration.ofMinutes(10);

  /** The time for an administrator to notice that the wrong backup was restored. */
  private static final Duration GRACE_PERIOD = Duration.ofDays(7);

  private static final int BATCH_SIZE = 500;

  private final BlobStore blobStore;
  private final FileStore store;
  private final ItemGuard guard;
  private final InstantSource clock;
  private final Duration ttl;
  private volatile boolean hasPostponed;

  /**
   * @param ttl how long unreferenced blobs are kept for backups
   */
  FileCleaner(
      BlobStore blobStore, FileStore store, ItemGuard guard, InstantSource clock, Duration ttl) {
    this.ttl = ttl;
    this.blobStore = blobStore;
    this.store = store;
    this.guard = guard;
    this.clock = clock;
  }

  /**
   * Runs one scheduled pass. Overdue work at startup can mean that the database was restored, and
   * that an upload that looks abandoned was attached after the backup. Such work is postponed.
   */
  void poll() {
    if (!hasPostponed) {
      int count =
          store.postponeOverdue(
              clock.instant().minus(UNATTACHED_TTL), ttl.plus(OVERDUE_AFTER), GRACE_PERIOD);
      hasPostponed = true;
      if (count > 0) {
        LOG.info(
            "Keeping {} deleted or abandoned uploads for {} more days, in case the database was restored from a backup",
            count,
            GRACE_PERIOD.toDays());
      }
    }
    runOnce();
  }

  /** Deletes everything that is currently due. */
  void runOnce() {
    while (store.deleteUnattached(clock.instant().minus(UNATTACHED_TTL), BATCH_SIZE)
        == BATCH_SIZE) {
      LOG.debug("Deleting another batch of files that were never attached to a message");
    }
    AtomicBoolean hasPurged = new AtomicBoolean(true);
    while (hasPurged.getAndSet(false)) {
      guard.run(
          store.listDeleted(ttl, BATCH_SIZE),
          file -> "file " + file,
          files -> {
            purge(files);
            hasPurged.set(true);
          },
          _ -> {});
    }
  }

  /** A file that cannot be deleted does not block the rest of its batch. */
  private void purge(List<FileId> files) {
    UncheckedIOException failure = null;
    List<FileId> deleted = new ArrayList<>(files.size());
    Predicate<FileId> isInherited =
        new InstallationIdentityStore(store.database()).inheritedFiles();
    for (FileId file : files) {
      try {
        if (!isInherited.test(file)) {
          blobStore.delete(file);
        }
        deleted.add(file);
      } catch (IOException e) {
        failure = new UncheckedIOException("Cannot delete file " + file, e);
      }
    }
    store.markPurged(deleted);
    if (failure != null) {
      throw failure;
    }
  }
}
