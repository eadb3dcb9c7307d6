package io.kodama.feature.attachments;

import io.kodama.core.rest.ApiException;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.platform.blob.Blob;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.image.JpegChecksum;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies thumbnails before downloads, and regenerates missing or damaged ones. Thread-safe and
 * blocking.
 */
final class ThumbnailRepair {

  private static final Logger LOG = LoggerFactory.getLogger(ThumbnailRepair.class);

  private record Version(FileId file, int width, long size) {}

  private final ThumbnailService thumbnails;
  private final FileStore files;
  private final BlobStore blobs;
  private final ThumbnailJobStore jobs;
  private final InstantSource clock;

  /** A direct-mapped cache of verified thumbnails in S3, where verifying costs a request. */
  private final AtomicReferenceArray<Version> verified = new AtomicReferenceArray<>(4096);

  ThumbnailRepair(ThumbnailService thumbnails, FileStore files, InstantSource clock) {
    this.thumbnails = thumbnails;
    this.files = files;
    this.blobs = new SharedBlobStore(thumbnails.blobStore(), files);
    this.jobs = new ThumbnailJobStore(files.database());
    this.clock = clock;
  }

  /** Adds a blob to the {@link ThumbnailQueue}. Returns false if it is already there. */
  boolean retryLater(FileId blob) {
    Instant now = clock.instant();
    return jobs.add(blob, now, now.plus(ThumbnailQueue.DELAYS.getFirst()));
  }

  /**
   * Returns an intact thumbnail, or empty if the file has none of this width or its original is
   * lost.
   *
   * @throws ApiException if another request or the queue is regenerating it
   */
  Optional<Blob> find(Attachment file, int width) throws IOException {
    FileId id = file.fileId();
    Optional<Blob> found = findIntact(id, width);
    if (found.isPresent() || !file.previews().contains(width) || blobs.find(id).isEmpty()) {
      return found;
    }
    FileId blob = files.findSharedBlob(id).orElse(id);
    if (retryLater(blob)) {
      LOG.info("Regenerating a missing or damaged thumbnail of file {}", blob);
      if (!thumbnails.regenerate(blob, file.contentType()).needsRetry()) {
        jobs.delete(blob);
        return findIntact(id, width);
      }
    }
    throw ApiException.filesUnavailable();
  }

  private Optional<Blob> findIntact(FileId file, int width) throws IOException {
    Blob blob = blobs.findThumbnail(file, width).orElse(null);
    if (blob == null || blob.size() == 0) {
      return Optional.empty();
    }
    Version version = new Version(file, width, blob.size());
    int slot = Math.floorMod(version.hashCode(), verified.length());
    if (blob instanceof Blob.Local || !version.equals(verified.get(slot))) {
      try (InputStream in = blob.read(0, blob.size())) {
        if (!JpegChecksum.isIntact(in, blob.size())) {
          return Optional.empty();
        }
      }
      verified.set(slot, version);
    }
    return Optional.of(blob);
  }
}
