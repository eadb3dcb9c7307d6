package io.kodama.feature.attachments;

import io.kodama.core.uploads.FileRejectedException;
import io.kodama.feature.attachments.FileReceiver.IncomingFile;
import io.kodama.feature.attachments.StorageUsageStore.ReservationResult;
import io.kodama.feature.attachments.UploadLocks.UploadLock;
import io.kodama.feature.attachments.UploadStore.Upload;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.model.UploadId;
import io.kodama.model.UserId;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.blob.BufferPool;
import io.kodama.platform.blob.BufferPool.Lease;
import io.kodama.platform.blob.UploadPartStore;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles resumable uploads. Received bytes are stored in parts. After the last byte, the parts go
 * through the {@link FileReceiver} like any other file. Each request may reach a different server,
 * so all shared state is in the store and the parts. Thread-safe and blocking.
 */
public final class ResumableUploads {

  /** How long an inactive upload is kept. */
  public static final Duration TTL = Duration.ofDays(1);

  private static final Logger LOG = LoggerFactory.getLogger(ResumableUploads.class);
  private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(20);
  private static final Job EXPIRY =
      Job.delayed("upload-expiry", Duration.ofMinutes(1))
          .formerly("upload-remover")
          .skipping(TextKey.SKIPPED_CLEANUP);
  private static final Job PART_CLEANUP =
      Job.of("upload-part-cleanup", Duration.ofHours(12)).formerly("upload-sweeper");
  private static final int BATCH_SIZE = 100;

  private final UploadPartWriter.Dependencies dependencies;
  private final FileStore files;
  private final FileReceiver receiver;
  private final BufferPool buffers = new BufferPool();
  private final UploadLocks locks = new UploadLocks(LOCK_TIMEOUT);

  /**
   * @param ids generates system-wide unique ids
   */
  public ResumableUploads(
      BlobStore blobStore,
      UploadPartStore parts,
      UploadStore store,
      FileStore files,
      FileReceiver receiver,
      LongSupplier ids,
      InstantSource clock) {
    this.dependencies = new UploadPartWriter.Dependencies(blobStore, parts, store, ids, clock, TTL);
    this.files = files;
    this.receiver = receiver;
  }

  /** The state of an upload after a request. */
  public sealed interface Outcome {

    /** More bytes are expected. */
    record InProgress(Upload upload) implements Outcome {}

    /** The upload is complete and produced this file. */
    record Complete(Upload upload, Attachment file) implements Outcome {}

    /** The request's offset does not match the number of bytes received. */
    record OffsetMismatch(long received) implements Outcome {}

    /** More bytes were sent than declared. */
    record TooLong() implements Outcome {}

    /** A newer request has taken over the upload. */
    record Superseded() implements Outcome {}

    /** Another request holds the upload, for example while it assembles the file. */
    record Busy() implements Outcome {}

    /** The disk is full. */
    record DiskFull() implements Outcome {}

    /** The file exceeds the quota of the server or of its sender. */
    record OverQuota(ReservationResult.QuotaExceeded quota) implements Outcome {}

    /** The upload does not exist or has expired. */
    record NotFound() implements Outcome {}
  }

  /** Starts the periodic cleanup. */
  public void start(JobRunner jobs) {
    ItemGuard guard = jobs.deferringGuard(EXPIRY, files.database());
    jobs.schedule(EXPIRY, () -> deleteExpired(guard));
    jobs.schedule(PART_CLEANUP, this::deleteOrphanedParts);
  }

  /**
   * Creates an upload.
   *
   * @param length in bytes
   * @param metadata a header that {@link UploadMetadata} can parse
   */
  public Outcome create(RoomId room, UserId sender, long length, String metadata) {
    Instant now = dependencies.clock().instant();
    Optional<ReservationResult.QuotaExceeded> full =
        receiver.checkQuota(sender, length + dependencies.store().unfinishedBytes(sender, now));
    if (full.isPresent()) {
      return new Outcome.OverQuota(full.get());
    }
    Upload upload =
        new Upload(
            new UploadId(dependencies.ids().getAsLong()),
            room,
            sender,
            length,
            metadata,
            0,
            now.plus(TTL),
            null);
    dependencies.store().add(upload);
    return new Outcome.InProgress(upload);
  }

  /**
   * Returns the upload's state after preempting any active request, so that the sender can resume
   * from it.
   */
  public Outcome getStatus(Upload requested) throws IOException {
    try (UploadLock lock = locks.acquire(requested.uploadId(), () -> {}).orElse(null)) {
      if (lock == null) {
        return new Outcome.Busy();
      }
      dependencies.store().acquireFencingToken(requested.uploadId());
      return currentState(requested);
    }
  }

  /** Finds a user's upload in a room. The caller must have checked membership. */
  public Optional<Upload> find(UploadId upload, RoomId room, UserId sender) {
    return dependencies.store().find(upload, room, sender, dependencies.clock().instant());
  }

  private Outcome currentState(Upload requested) throws IOException {
    Optional<Upload> found = find(requested.uploadId(), requested.room(), requested.sender());
    if (found.isEmpty()) {
      return new Outcome.NotFound();
    }
    return found.get().isFullyReceived()
        ? complete(found.get())
        : new Outcome.InProgress(found.get());
  }

  /**
   * Appends bytes. If reading throws an exception, the bytes received before it are kept.
   *
   * @param offset the position of these bytes in the file
   * @param bytes closed by another thread if a newer request takes over
   * @throws IOException if the bytes cannot be stored
   */
  public Outcome append(Upload requested, long offset, InputStream bytes) throws IOException {
    try (UploadLock lock = locks.acquire(requested.uploadId(), bytes).orElse(null)) {
      if (lock == null) {
        return new Outcome.Busy();
      }
      Optional<Upload> found = find(requested.uploadId(), requested.room(), requested.sender());
      if (found.isEmpty()) {
        return new Outcome.NotFound();
      }
      Upload upload = found.get();
      if (upload.received() != offset) {
        return new Outcome.OffsetMismatch(upload.received());
      }
      long fencingToken = dependencies.store().acquireFencingToken(upload.uploadId());
      try (UploadPartWriter writer = new UploadPartWriter(dependencies, upload, fencingToken)) {
        Outcome rejection = write(bytes, upload.length(), writer);
        if (rejection != null) {
          return rejection;
        }
        return writer.isSuperseded() ? new Outcome.Superseded() : currentState(upload);
      }
    }
  }

  private @Nullable Outcome write(InputStream bytes, long length, UploadPartWriter writer)
      throws IOException {
    try (Lease loan = buffers.acquire()) {
      byte[] buffer = loan.bytes();
      for (int read = bytes.read(buffer);
          read >= 0 && !writer.isSuperseded();
          read = bytes.read(buffer)) {
        if (writer.received() + read > length) {
          return new Outcome.TooLong();
        }
        if (writer.isBetweenParts() && !receiver.hasFreeSpace()) {
          return new Outcome.DiskFull();
        }
        writer.write(buffer, read, bytes.available() == 0);
      }
      return null;
    } finally {
      writer.flush();
    }
  }

  private Outcome complete(Upload upload) throws IOException {
    FileId existingFile = upload.file();
    if (existingFile != null) {
      return files.findVisible(List.of(existingFile), upload.sender()).stream()
          .findFirst()
          .<Outcome>map(file -> new Outcome.Complete(upload, file))
          .orElseGet(Outcome.NotFound::new);
    }
    String name =
        UploadMetadata.parse(upload.metadata()).flatMap(UploadMetadata::fileName).orElse("");
    List<Long> parts = dependencies.store().listParts(upload.uploadId());
    try (InputStream bytes =
        new UploadPartsInputStream(dependencies.parts(), upload.uploadId(), parts)) {
      IncomingFile incoming =
          new IncomingFile(upload.room(), upload.sender(), name, upload.length(), bytes, null);
      return switch (receiver.receive(incoming, upload.length())) {
        case FileReceiver.Outcome.Stored(Attachment file) -> markCompleted(upload, file);
        case FileReceiver.Outcome.DiskFull() -> new Outcome.DiskFull();
        case FileReceiver.Outcome.OverQuota(ReservationResult.QuotaExceeded full) ->
            new Outcome.OverQuota(full);
        case FileReceiver.Outcome.TooLarge(), FileReceiver.Outcome.DigestMismatch() ->
            throw new IOException(
                "The chunks of upload " + upload.uploadId() + " do not match the checksum");
      };
    } catch (FileRejectedException e) {
      e.rethrowIfTemporary(); // keeps the parts, so that the next request completes the upload
      remove(upload.uploadId());
      throw e;
    }
  }

  private Outcome markCompleted(Upload upload, Attachment file) throws IOException {
    if (!dependencies
        .store()
        .complete(upload.uploadId(), file.fileId(), dependencies.clock().instant().plus(TTL))) {
      files.delete(file.fileId(), upload.sender()); // another server completed it first
      return currentState(upload);
    }
    dependencies.parts().delete(upload.uploadId());
    return new Outcome.Complete(upload, file);
  }

  /** Terminates an upload. A file that it already produced is kept. */
  public void terminate(Upload upload) throws IOException {
    try (UploadLock lock = locks.acquire(upload.uploadId(), () -> {}).orElse(null)) {
      LOG.debug("Terminating upload {} with lock {}", upload.uploadId(), lock);
      remove(upload.uploadId());
    }
  }

  private void remove(UploadId upload) throws IOException {
    dependencies.store().acquireFencingToken(upload); // fences out any active writer
    dependencies.parts().delete(upload);
    dependencies.store().delete(upload);
  }

  /** Deletes expired uploads. */
  public void deleteExpired(ItemGuard guard) {
    dependencies.store().clearDeletedFileNames();
    AtomicBoolean hasDeleted = new AtomicBoolean(true);
    while (hasDeleted.getAndSet(false)) {
      guard.run(
          dependencies.store().listExpired(dependencies.clock().instant(), BATCH_SIZE),
          upload -> "upload " + upload,
          expired -> {
            removeAll(expired);
            hasDeleted.set(true);
          },
          _ -> {});
    }
  }

  private void removeAll(List<UploadId> uploads) {
    UncheckedIOException failure = null;
    for (UploadId upload : uploads) {
      try {
        remove(upload);
      } catch (IOException e) {
        failure = new UncheckedIOException("Cannot delete upload " + upload, e);
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  /** Deletes orphaned parts left by a crash. */
  private void deleteOrphanedParts() throws IOException {
    dependencies
        .parts()
        .deleteUnmodifiedSince(dependencies.clock().instant().minus(TTL.multipliedBy(2)));
  }
}
