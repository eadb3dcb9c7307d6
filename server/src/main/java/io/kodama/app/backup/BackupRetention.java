package io.kodama.app.backup;

import io.kodama.app.backup.BackupStorage.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which nightly backups are deleted. Blocks.
 *
 * <p>A backup that the {@link BackupCatalog} does not list may have data that this database lacks.
 * It is deleted only if it has expired, the disk is nearly full, and it is not pinned as the last
 * one of its database. Pins are files beside the archives, so that they survive another loss of the
 * database.
 */
record BackupRetention(
    BackupStorage storage, BackupCatalog catalog, Duration keep, InstantSource clock, ZoneId zone) {

  private static final Logger LOG = LoggerFactory.getLogger(BackupRetention.class);

  /**
   * Returns the archives with their creation times. Omits those that a wrong clock dated in the
   * future.
   */
  List<StoredObject> oldestFirst() throws IOException {
    Instant tomorrow = clock.instant().plus(Duration.ofDays(1));
    return storage.list("").stream()
        .filter(object -> BackupNames.isArchive(object.name()))
        .map(
            archive ->
                new StoredObject(archive.name(), archive.size(), storage.createdAt(archive, zone)))
        .filter(archive -> archive.modifiedAt().isBefore(tomorrow))
        .sorted(Comparator.comparing(StoredObject::modifiedAt).thenComparing(StoredObject::name))
        .toList();
  }

  private boolean isExpired(Instant createdAt) {
    return createdAt.isBefore(clock.instant().minus(keep));
  }

  /** Records a verified and stored backup. */
  void add(String name, long missingUploads) throws IOException {
    Optional<String> moreComplete = catalog.add(name, missingUploads);
    if (moreComplete.isPresent() && !storage.isRemote()) {
      pin(moreComplete.get());
    }
  }

  /**
   * Deletes this database's expired backups, except its last good one. Returns whether there were
   * any.
   */
  boolean deleteExpired() throws IOException {
    Set<String> listed = catalog.names();
    List<StoredObject> own =
        oldestFirst().stream().filter(backup -> listed.contains(backup.name())).toList();
    if (own.size() < 2) {
      return false;
    }
    StoredObject lastGood =
        newestMatching(own, backup -> !isExpired(backup.modifiedAt()) || isReadable(backup));
    List<StoredObject> expired =
        own.subList(0, own.indexOf(lastGood)).stream()
            .filter(backup -> isExpired(backup.modifiedAt()))
            .toList();
    for (StoredObject backup : expired) {
      delete(backup.name());
    }
    return !expired.isEmpty();
  }

  /**
   * Pins the last good backup in each series of unlisted ones. A bucket needs no pins, because its
   * free space is unknown.
   */
  void pinUnlisted() throws IOException {
    if (storage.isRemote()) {
      return;
    }
    Set<String> listed = catalog.names();
    List<StoredObject> series = new ArrayList<>();
    for (StoredObject backup : oldestFirst()) {
      if (listed.contains(backup.name())) {
        pinLast(series);
        series.clear();
      } else {
        series.add(backup);
      }
    }
    pinLast(series);
  }

  private void pinLast(List<StoredObject> series) throws IOException {
    if (series.isEmpty()) {
      return;
    }
    Predicate<StoredObject> isPinned = pinned();
    StoredObject last = newestMatching(series, isPinned.or(this::isReadable));
    if (!isPinned.test(last)) {
      pin(last.name());
    }
  }

  /** Deletes the expired backups that a pinned one supersedes. Call {@link #pinUnlisted} first. */
  void deleteUnpinned() throws IOException {
    for (StoredObject backup : expiredUnlisted().stream().filter(pinned().negate()).toList()) {
      LOG.warn(
          "Deleting the expired backup {} of an earlier database, because the disk is nearly full",
          backup.name());
      delete(backup.name());
    }
  }

  void warnOfKeptBackups() throws IOException {
    for (StoredObject backup : expiredUnlisted()) {
      LOG.warn(
          "Keeping the expired backup {}, because it may have data that this server lacks. Delete it when you no longer need it",
          backup.name());
    }
  }

  /**
   * @param inUse the ids of the uploads in the current backup
   */
  void deleteUnreferencedUploads(long[] inUse) throws IOException {
    new BackupUploadStore(storage)
        .collectGarbage(
            inUse,
            archive -> BackupNames.timeOf(archive, zone).filter(this::isExpired).isPresent());
  }

  /** Never includes the newest backup. */
  private List<StoredObject> expiredUnlisted() throws IOException {
    Set<String> listed = catalog.names();
    return oldestFirst().reversed().stream()
        .skip(1)
        .filter(backup -> isExpired(backup.modifiedAt()) && !listed.contains(backup.name()))
        .toList();
  }

  /** Returns the newest of all if none matches. */
  private static StoredObject newestMatching(
      List<StoredObject> oldestFirst, Predicate<StoredObject> test) {
    return oldestFirst.reversed().stream().filter(test).findFirst().orElse(oldestFirst.getLast());
  }

  /** Checks the checksum of a plain archive, but only the header of an encrypted one. */
  private boolean isReadable(StoredObject backup) {
    try (InputStream in = storage.open(backup);
        InputStream content =
            new GZIPInputStream(AgeIdentities.NONE.openArchive(in), BackupWriter.BUFFER_BYTES)) {
      return content.transferTo(OutputStream.nullOutputStream()) > 0;
    } catch (IOException e) {
      return e instanceof AgeIdentities.MissingKeyException;
    }
  }

  private Predicate<StoredObject> pinned() throws IOException {
    Set<String> files =
        storage.list("").stream().map(StoredObject::name).collect(Collectors.toSet());
    return backup -> files.contains(pinOf(backup.name()));
  }

  private void pin(String archive) throws IOException {
    storage.store(storage.createTempFile(), pinOf(archive));
  }

  private static String pinOf(String archive) {
    return "." + archive + ".keep";
  }

  private void delete(String archive) throws IOException {
    storage.delete(archive);
    if (!storage.isRemote()) {
      storage.delete(pinOf(archive));
    }
    catalog.remove(archive);
    new BackupUploadStore(storage).deleteReferences(archive);
  }
}
