package io.kodama.feature.attachments;

import io.kodama.core.installation.FileStorageClaim;
import io.kodama.core.installation.InstallationIdentityStore;
import io.kodama.model.FileId;
import io.kodama.platform.blob.MarkerStore;
import io.kodama.platform.blob.s3.S3Settings;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.runtime.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a process from using file storage that is not the installation's. Blocking.
 *
 * <p>The first server puts a marker in each store and records it in the database. Storage without
 * that marker is accepted, and marked, if it has the installation's uploads, as after an upgrade or
 * a move to another disk. Markers are never removed, so a staging copy can share the original's
 * storage.
 *
 * @param backend null if no storage is configured
 */
public record StorageOwnership(
    Config config, Database database, BlobStores.@Nullable Backend backend) {

  /** A restore leaves this file in the directory of the embedded database. */
  public static final String RESTORED = "restored";

  private static final Logger LOG = LoggerFactory.getLogger(StorageOwnership.class);
  private static final Sql LIST_NEWEST = Sql.of("list_newest_blobs");
  private static final Sql LIST_OLDEST = Sql.of("list_oldest_blobs");
  private static final int SAMPLE_SIZE = 20;
  private static final Job RETRY = Job.delayed("file-storage-check", Duration.ofSeconds(10));

  /**
   * Checks and marks the storage at startup, or as soon as it is available.
   *
   * @return the backend to use, which fails until the check has passed
   * @throws StartupException if it is not the installation's
   */
  BlobStores.@Nullable Backend acquire(JobRunner jobs) throws StartupException {
    try {
      checkAndMark();
      return backend;
    } catch (IOException e) {
      LOG.warn(
          "Failed to check the file storage; uploads and downloads fail until that succeeds: {}",
          StartupException.rootMessage(e));
    }
    DeferredStorageCheck check = new DeferredStorageCheck(this::checkAndMark);
    jobs.schedule(
        RETRY,
        () -> {
          check.require();
          jobs.find(RETRY.name()).ifPresent(ScheduledJob::close);
        });
    return backend == null ? null : check.guard(backend);
  }

  /**
   * Checks the storage for a command, now or before its first use.
   *
   * @return the backend to use, which fails until the check has passed
   * @throws StartupException if it is not the installation's
   */
  public BlobStores.Backend verifiedBackend() throws StartupException {
    BlobStores.Backend storage = Objects.requireNonNull(backend);
    return verify() ? storage : new DeferredStorageCheck(this::check).guard(storage);
  }

  private void checkAndMark() throws IOException, StartupException {
    if (isRestored()) {
      claim();
      Files.delete(restoredFile());
      return;
    }
    Optional<FileStorageClaim> claim = identity().findFileStorage();
    require(claim);
    if (stores().isEmpty()) {
      return;
    }
    if (claim.isEmpty()) {
      if (!identity().addFileStorage(mark(claim))) {
        require(identity().findFileStorage());
      }
    } else if (!claim.get().stores().equals(stores().keySet())
        || !markedStores(claim.get()).equals(stores().keySet())) {
      identity().replaceFileStorage(mark(claim));
    }
  }

  /**
   * Checks the storage, and writes nothing.
   *
   * @return false if it is unavailable, or if no server has marked its storage yet
   * @throws StartupException if it is not the installation's
   */
  public boolean verify() throws StartupException {
    try {
      return check();
    } catch (IOException e) {
      LOG.debug("Failed to check the file storage", e);
      return false;
    }
  }

  private boolean check() throws IOException, StartupException {
    Optional<FileStorageClaim> claim = identity().findFileStorage();
    if (!isRestored()) {
      require(claim);
    }
    return claim.isPresent();
  }

  /** Makes the storage the installation's, whichever uploads it lacks. */
  public void claim() throws IOException {
    // A new marker, so that a process with the previous storage is refused.
    identity().replaceFileStorage(mark(Optional.empty()));
  }

  private void require(Optional<FileStorageClaim> claim) throws IOException, StartupException {
    if (!isOwn(claim)) {
      throw new StartupException(
          "The file storage (%s) is not this installation's, or lacks its uploads. Give all processes the same files.dir on a shared disk, or the same files.s3 settings, and copy all uploads there. If this storage is right and the missing uploads are lost, run `kodama installation claim files`. See docs/admin/file-storage.md."
              .formatted(describe()));
    }
  }

  private boolean isOwn(Optional<FileStorageClaim> claim) throws IOException {
    Set<String> marked = claim.isEmpty() ? Set.of() : markedStores(claim.get());
    List<FileId> newest = sample(LIST_NEWEST);
    if (claim.isPresent() && marked.containsAll(claim.get().stores())) {
      // A copy of the storage has the marker too, but not the later uploads.
      return isEmbedded()
          || newest.isEmpty()
          || newest.getFirst().value() <= claim.get().newestFile()
          || has(newest.getFirst());
    }
    if (claim.isEmpty() || isEmbedded()) {
      // No other process competes, so a few lost uploads must not prevent the start.
      return newest.isEmpty() || (hasAny(newest) && hasAny(sample(LIST_OLDEST)));
    }
    return newest.isEmpty()
        ? stores().isEmpty() || !marked.isEmpty()
        : hasAll(newest) && hasAll(sample(LIST_OLDEST));
  }

  private FileStorageClaim mark(Optional<FileStorageClaim> previous) throws IOException {
    String marker =
        previous.map(FileStorageClaim::marker).orElse("kodama-storage-" + UUID.randomUUID());
    for (MarkerStore store : stores().values()) {
      store.putMarker(marker);
    }
    long newest = sample(LIST_NEWEST).stream().mapToLong(FileId::value).max().orElse(0);
    return new FileStorageClaim(marker, stores().keySet(), newest);
  }

  private Set<String> markedStores(FileStorageClaim claim) throws IOException {
    Set<String> marked = new HashSet<>();
    for (Map.Entry<String, MarkerStore> store : stores().entrySet()) {
      if (store.getValue().hasMarker(claim.marker())) {
        marked.add(store.getKey());
      }
    }
    return marked;
  }

  /** Omits the uploads that a staging copy has inherited, because it may run without them. */
  private List<FileId> sample(Sql statement) {
    return database
        .query(statement)
        .set("limit", SAMPLE_SIZE)
        .all(row -> new FileId(row.getLong(1)))
        .stream()
        .filter(identity().inheritedFiles().negate())
        .toList();
  }

  private boolean hasAny(List<FileId> files) throws IOException {
    for (FileId file : files) {
      if (has(file)) {
        return true;
      }
    }
    return files.isEmpty();
  }

  private boolean hasAll(List<FileId> files) throws IOException {
    for (FileId file : files) {
      if (!has(file)) {
        return false;
      }
    }
    return true;
  }

  private boolean has(FileId file) throws IOException {
    return backend != null && backend.files().find(file).isPresent();
  }

  private Map<String, MarkerStore> stores() {
    return backend == null ? Map.of() : backend.markers();
  }

  private String describe() {
    List<String> places = new ArrayList<>();
    config.filesDir().ifPresent(folder -> places.add(folder.toAbsolutePath().toString()));
    config
        .get(S3Settings.GROUP)
        .ifPresent(s3 -> places.add("s3://" + s3.bucket() + "/" + s3.prefix()));
    return places.isEmpty() ? "none" : String.join(" and ", places);
  }

  private boolean isEmbedded() {
    return config.composition() == Composition.EMBEDDED;
  }

  private boolean isRestored() {
    return isEmbedded() && Files.exists(restoredFile());
  }

  private Path restoredFile() {
    return config.dataDir().resolve("postgres").resolve(RESTORED);
  }

  private InstallationIdentityStore identity() {
    return new InstallationIdentityStore(database);
  }
}
