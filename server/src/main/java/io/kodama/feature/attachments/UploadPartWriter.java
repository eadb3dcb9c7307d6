package io.kodama.feature.attachments;

import io.kodama.feature.attachments.UploadStore.Upload;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.blob.UploadPartStore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores the body of one upload request in parts. Used only by that request's thread.
 *
 * <p>A part ends when it reaches its maximum size, or when its first byte is a few seconds old and
 * the request is waiting for more. A server crash, or a stalled connection that is resumed on
 * another server, therefore loses at most those seconds.
 */
final class UploadPartWriter implements AutoCloseable {

  private static final long MAX_PART_BYTES = 8L << 20;
  private static final Duration MAX_PART_AGE = Duration.ofSeconds(2);

  /** The writer's dependencies. */
  record Dependencies(
      BlobStore blobStore,
      UploadPartStore parts,
      UploadStore store,
      LongSupplier ids,
      InstantSource clock,
      Duration lifetime) {}

  private final Dependencies dependencies;
  private final Upload upload;
  private final long fencingToken;
  private long storedBytes;
  private boolean isSuperseded;
  private @Nullable Path tempFile;
  private @Nullable OutputStream out;
  private long size;
  private Instant partStartedAt = Instant.MAX;

  UploadPartWriter(Dependencies dependencies, Upload upload, long fencingToken) {
    this.dependencies = dependencies;
    this.upload = upload;
    this.fencingToken = fencingToken;
    this.storedBytes = upload.received();
  }

  /** Returns the number of bytes received, including those not yet stored. */
  long received() {
    return storedBytes + size;
  }

  boolean isBetweenParts() {
    return size == 0;
  }

  /**
   * Returns whether a newer request has taken over. That request resends any bytes that were not
   * stored.
   */
  boolean isSuperseded() {
    return isSuperseded;
  }

  /**
   * @param isWaiting whether no further bytes are buffered yet
   */
  void write(byte[] bytes, int count, boolean isWaiting) throws IOException {
    if (out == null) {
      tempFile = dependencies.blobStore().createTempFile();
      out = dependencies.blobStore().openTempFile(tempFile);
      partStartedAt = dependencies.clock().instant();
    }
    out.write(bytes, 0, count);
    size += count;
    if (size >= MAX_PART_BYTES
        || (isWaiting
            && !dependencies.clock().instant().isBefore(partStartedAt.plus(MAX_PART_AGE)))) {
      flush();
    }
  }

  /** Stores the current part. */
  void flush() throws IOException {
    if (out == null || tempFile == null || isSuperseded) {
      return;
    }
    out.close();
    out = null;
    long part = dependencies.ids().getAsLong();
    dependencies.parts().put(upload.uploadId(), part, tempFile);
    Instant expiresAt = dependencies.clock().instant().plus(dependencies.lifetime());
    if (dependencies
        .store()
        .addPart(upload.uploadId(), fencingToken, part, storedBytes, size, expiresAt)) {
      storedBytes += size;
    } else {
      isSuperseded = true;
    }
    size = 0;
  }

  @Override
  public void close() throws IOException {
    if (out != null) {
      out.close();
    }
    if (tempFile != null) {
      Files.deleteIfExists(tempFile);
    }
  }
}
