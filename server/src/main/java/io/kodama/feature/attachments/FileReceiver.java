package io.kodama.feature.attachments;

import io.kodama.core.audit.AuditScope;
import io.kodama.core.uploads.FileRejectedException;
import io.kodama.core.uploads.ScanResult;
import io.kodama.core.uploads.UploadPolicy;
import io.kodama.feature.attachments.FileStore.NewFile;
import io.kodama.feature.attachments.StorageQuotas.Reservation;
import io.kodama.feature.attachments.StorageUsageStore.ReservationResult;
import io.kodama.feature.attachments.ThumbnailService.MediaInfo;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.blob.Blob;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.blob.BufferPool;
import io.kodama.platform.blob.BufferPool.Lease;
import io.kodama.platform.fileworker.FileWorker;
import io.kodama.platform.media.ContentType;
import io.kodama.platform.media.FileName;
import io.kodama.platform.media.GpsStripper;
import io.kodama.platform.runtime.DiskSpace;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Receives and stores uploaded files, using a small fixed buffer for each. Thread-safe and
 * blocking.
 */
public final class FileReceiver {

  static final long RESERVE_BYTES = DiskSpace.RESERVE_BYTES;

  /** A larger file takes long enough to arrive that the thumbnail generator can warm up. */
  private static final long WARM_UP_THRESHOLD_BYTES = 256L << 10;

  /**
   * Imported files are backdated, so that they do not delay uploads: text is extracted and indexed
   * from the newest file first. It must stay well below the day after which a file can no longer be
   * attached.
   */
  private static final Duration IMPORTED_AGE = Duration.ofHours(12);

  private final BlobStore blobStore;
  private final FileStore store;
  private final StorageQuotas quotas;
  private final UploadPolicy policy;
  private final ThumbnailService previewService;
  private final ThumbnailRepair thumbnails;
  private final LongSupplier ids;
  private final InstantSource clock;
  private final BufferPool buffers = new BufferPool();

  /** Limits hashing and writing to half of the cores, so that uploads never delay messages. */
  private final Semaphore cpuPermits =
      new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2));

  /**
   * @param ids generates system-wide unique ids
   */
  public FileReceiver(
      BlobStore blobStore,
      FileStore store,
      StorageQuotas quotas,
      UploadPolicy policy,
      FileWorker previews,
      LongSupplier ids,
      InstantSource clock) {
    this.blobStore = blobStore;
    this.store = store;
    this.quotas = quotas;
    this.policy = policy;
    this.previewService = new ThumbnailService(blobStore, previews);
    this.ids = ids;
    this.clock = clock;
    this.thumbnails = new ThumbnailRepair(previewService, store, clock);
  }

  StoredFileScanner scanner() {
    return new StoredFileScanner(policy, store);
  }

  /** Throws the API's error if the upload policy rejects a file by its name or size. */
  void requireAllowed(String name, long size) {
    try {
      policy.checkDeclared(name, size);
    } catch (FileRejectedException e) {
      throw e.toUploadError();
    }
  }

  ThumbnailRepair thumbnails() {
    return thumbnails;
  }

  /**
   * An incoming file.
   *
   * @param name the name given by the sender
   * @param size the declared size, or slightly less; -1 if unknown
   * @param bytes read to the end; an exception aborts the upload
   * @param sha256 the declared digest, or null
   * @param isImported whether the file comes from the history of another server
   */
  public record IncomingFile(
      RoomId room,
      UserId sender,
      String name,
      long size,
      InputStream bytes,
      @Nullable ByteBuffer sha256,
      boolean isImported) {

    /** An upload. */
    public IncomingFile(
        RoomId room,
        UserId sender,
        String name,
        long size,
        InputStream bytes,
        @Nullable ByteBuffer sha256) {
      this(room, sender, name, size, bytes, sha256, false);
    }
  }

  /** The result of an upload. */
  public sealed interface Outcome {

    /** The file is stored durably and can be attached to a message. */
    record Stored(Attachment file) implements Outcome {}

    /** The file exceeds the size limit. */
    record TooLarge() implements Outcome {}

    /** The received bytes do not match the declared digest. */
    record DigestMismatch() implements Outcome {}

    /** The disk is full. */
    record DiskFull() implements Outcome {}

    /** The file exceeds the quota of the server or of its sender. */
    record OverQuota(ReservationResult.QuotaExceeded quota) implements Outcome {}
  }

  /** Returns the quota that a file of this size would exceed, before any bytes are received. */
  Optional<ReservationResult.QuotaExceeded> checkQuota(UserId sender, long size) {
    try (Reservation reservation = quotas.newReservation(new FileId(ids.getAsLong()), sender)) {
      return reservation.reserve(size);
    }
  }

  /** Returns whether there is enough disk space to accept files. */
  boolean hasFreeSpace() {
    return blobStore.freeBytes() >= RESERVE_BYTES;
  }

  /**
   * Receives a file.
   *
   * @param maxBytes the size limit
   * @throws FileRejectedException if the upload policy rejects the file
   * @throws IOException if the file cannot be written
   */
  public Outcome receive(IncomingFile incoming, long maxBytes) throws IOException {
    return receive(new FileId(ids.getAsLong()), incoming, maxBytes);
  }

  /**
   * Receives a file whose ID is already known.
   *
   * @throws FileAlreadyExistsException if the file is {@linkplain StagedFileStore staged} and its
   *     ID has been used
   */
  Outcome receive(FileId id, IncomingFile incoming, long maxBytes) throws IOException {
    policy.checkDeclared(incoming.name(), incoming.size());
    if (!hasFreeSpace()) {
      return new Outcome.DiskFull();
    }
    try (Reservation reservation = quotas.newReservation(id, incoming.sender())) {
      Optional<ReservationResult.QuotaExceeded> full =
          incoming.size() < 0 ? reservation.grow(0) : reservation.reserve(incoming.size());
      return full.isPresent()
          ? new Outcome.OverQuota(full.get())
          : receive(id, incoming, maxBytes, reservation);
    }
  }

  private Outcome receive(FileId id, IncomingFile incoming, long maxBytes, Reservation reservation)
      throws IOException {
    Path tempFile = blobStore.createTempFile();
    try {
      MessageDigest digest = sha256();
      Outcome failure = write(incoming, tempFile, maxBytes, digest, reservation);
      if (failure != null) {
        return failure;
      }
      byte[] sha256 = digest.digest();
      if (incoming.sha256() != null && !ByteBuffer.wrap(sha256).equals(incoming.sha256())) {
        return new Outcome.DigestMismatch();
      }
      return new Outcome.Stored(persist(id, incoming, tempFile, sha256));
    } finally {
      Files.deleteIfExists(tempFile);
    }
  }

  private @Nullable Outcome write(
      IncomingFile incoming,
      Path tempFile,
      long maxBytes,
      MessageDigest digest,
      Reservation reservation)
      throws IOException {
    long written = 0;
    long checked = 0;
    try (Lease loan = buffers.acquire();
        OutputStream out = blobStore.openTempFile(tempFile)) {
      InputStream in = incoming.bytes();
      byte[] buffer = loan.bytes();
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        if (written == 0 && incoming.size() > WARM_UP_THRESHOLD_BYTES) {
          previewService.warmUp(buffer, read, incoming.name());
        }
        written += read;
        if (written > maxBytes) {
          return new Outcome.TooLarge();
        }
        Optional<ReservationResult.QuotaExceeded> full = reservation.grow(written);
        if (full.isPresent()) {
          return new Outcome.OverQuota(full.get());
        }
        if (written - checked > RESERVE_BYTES / 8) {
          checked = written;
          if (!hasFreeSpace()) {
            return new Outcome.DiskFull();
          }
        }
        cpuPermits.acquireUninterruptibly();
        try {
          digest.update(buffer, 0, read);
          out.write(buffer, 0, read);
        } finally {
          cpuPermits.release();
        }
      }
    }
    return null;
  }

  private Attachment persist(FileId id, IncomingFile incoming, Path tempFile, byte[] received)
      throws IOException {
    String name = FileName.of(incoming.name());
    String type = ContentType.of(tempFile, name);
    policy.checkContentType(name, type, tempFile);
    boolean isStaged = incoming.room().value() == id.value();
    boolean isClean = scan(incoming, tempFile, received, isStaged);
    byte[] storedDigest = GpsStripper.strip(tempFile, type) ? digestOf(tempFile) : received;
    // Record the id first, so that the bytes are cleaned up if a later step fails.
    if (!isStaged) {
      store.registerPending(id);
    } else if (!new StagedFileStore(store.database()).claim(id)) {
      throw new FileAlreadyExistsException(id.toString());
    }
    MediaInfo media = previewService.forUser(incoming.sender()).inspectUpload(id, tempFile, type);
    Attachment file =
        new Attachment(
            id,
            name,
            type,
            Files.size(tempFile),
            media.shape(),
            media.durationMs(),
            media.previews());
    blobStore.put(id, tempFile);
    store.add(
        new NewFile(
            file,
            incoming.room(),
            incoming.sender(),
            ByteBuffer.wrap(storedDigest).asReadOnlyBuffer(),
            createdAt(incoming)),
        isClean);
    if (media.needsRetry()) {
      thumbnails.retryLater(id);
    }
    return file;
  }

  private Instant createdAt(IncomingFile incoming) {
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    return incoming.isImported() ? now.minus(IMPORTED_AGE) : now;
  }

  /**
   * Scans the file as it was sent, before any decoder reads it. Returns false if scanning is off.
   */
  private boolean scan(IncomingFile incoming, Path tempFile, byte[] sha256, boolean isStaged)
      throws IOException {
    Optional<ScanResult> result = policy.scan(new Blob.Local(tempFile, Files.size(tempFile)));
    if (result.isPresent()) {
      policy.audit(
          result.get(),
          AuditScope.currentActorOr(incoming.sender()),
          event ->
              (isStaged ? event : event.in(incoming.room()))
                  .with("sha256", HexFormat.of().formatHex(sha256)));
      FileRejectedException.requireClean(result.get());
    }
    return result.isPresent();
  }

  private static byte[] digestOf(Path file) throws IOException {
    MessageDigest digest = sha256();
    byte[] buffer = new byte[BufferPool.DEFAULT_BUFFER_BYTES];
    try (InputStream in = Files.newInputStream(file)) {
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        digest.update(buffer, 0, read);
      }
    }
    return digest.digest();
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available", e);
    }
  }
}
