package io.kodama.feature.attachments;

import io.kodama.feature.attachments.UploadStore.Upload;
import io.kodama.platform.blob.FileVault;
import io.kodama.platform.blob.UploadParts;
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
final class PartWriter implements AutoCloseable {

  private static final long PART_BYTES = 8L << 20;
  private static final Duration PART_AGE = Duration.ofSeconds(2);

  /** The writer's dependencies. */
  record Place(
      FileVault vault,
      UploadParts parts,
      UploadStore store,
      LongSupplier ids,
      InstantSource clock,
      Duration life) {}

  private final Place place;
  private final Upload upload;
  private final long turn;
  private long kept;
  private boolean isOvertaken;
  private @Nullable Path draft;
  private @Nullable OutputStream out;
  private long size;
  private Instant began = Instant.MAX;

  PartWriter(Place place, Upload upload, long turn) {
    this.place = place;
    this.upload = upload;
    this.turn = turn;
    this.kept = upload.received();
  }

  /** Returns the number of bytes received, including those not yet stored. */
  long received() {
    return kept + size;
  }

  boolean isBetweenParts() {
    return size == 0;
  }

  /**
   * Returns whether a newer request has taken over. That request resends any bytes that were not
   * stored.
   */
  boolean isOvertaken() {
    return isOvertaken;
  }

  /**
   * @param isWaiting whether no further bytes are buffered yet
   */
  void write(byte[] bytes, int count, boolean isWaiting) throws IOException {
    if (out == null) {
      draft = place.vault().newDraft();
      out = place.vault().write(draft);
      began = place.clock().instant();
    }
    out.write(bytes, 0, count);
    size += count;
    if (size >= PART_BYTES
        || (isWaiting && !place.clock().instant().isBefore(began.plus(PART_AGE)))) {
      keep();
    }
  }

  /** Stores the current part. */
  void keep() throws IOException {
    if (out == null || draft == null || isOvertaken) {
      return;
    }
    out.close();
    out = null;
    long part = place.ids().getAsLong();
    place.parts().keep(upload.uploadId(), part, draft);
    Instant end = place.clock().instant().plus(place.life());
    if (place.store().addPart(upload.uploadId(), turn, part, kept, size, end)) {
      kept += size;
    } else {
      isOvertaken = true;
    }
    size = 0;
  }

  @Override
  public void close() throws IOException {
    if (out != null) {
      out.close();
    }
    if (draft != null) {
      Files.deleteIfExists(draft);
    }
  }
}
