package io.kodama.feature.attachments;

import io.kodama.model.Attachment.Dimensions;
import io.kodama.model.FileId;
import io.kodama.model.UserId;
import io.kodama.platform.blob.Blob;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.fileworker.FileWorker;
import io.kodama.platform.fileworker.WorkerMemoryException;
import io.kodama.platform.image.AnimationHeader;
import io.kodama.platform.image.ImageSize;
import io.kodama.platform.image.ThumbnailRenderer;
import io.kodama.platform.media.ContentType;
import io.kodama.platform.media.FileName;
import io.kodama.platform.media.HeifImage;
import io.kodama.platform.media.VideoMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Extracts display metadata from files and generates their thumbnails. Thread-safe and blocking.
 */
record ThumbnailService(BlobStore blobStore, FileWorker previews) {

  private static final Logger LOG = LoggerFactory.getLogger(ThumbnailService.class);
  private static final String PDF_TYPE = "application/pdf";

  /** Returns a view whose work counts toward one user's share of the worker processes. */
  ThumbnailService forUser(UserId user) {
    return new ThumbnailService(blobStore, previews.forUser(user));
  }

  /**
   * Warms up the thumbnail generator if the file will need it.
   *
   * @param head a buffer with the first bytes of the file
   * @param count the number of bytes in the buffer
   */
  void warmUp(byte[] head, int count, String name) {
    byte[] first = Arrays.copyOf(head, Math.min(count, ContentType.SNIFF_LENGTH));
    String type = ContentType.of(first, FileName.of(name));
    if (type.equals(PDF_TYPE) || ContentType.isImage(type)) {
      previews.prepare();
    }
  }

  /**
   * The display metadata of a file.
   *
   * @param shape null for a file without dimensions
   * @param durationMs null for a file that is not audio or video
   * @param previews the widths of the thumbnails in the blob store
   * @param needsRetry whether the thumbnails failed for a reason that may be temporary
   */
  record MediaInfo(
      @Nullable Dimensions shape,
      @Nullable Long durationMs,
      List<Integer> previews,
      boolean needsRetry) {
    static final MediaInfo NONE = new MediaInfo(null, null, List.of(), false);
  }

  /**
   * Inspects a file and stores its thumbnails.
   *
   * @param type from {@link ContentType}
   */
  MediaInfo inspectUpload(FileId id, Path draft, String type) throws IOException {
    if (ContentType.isImage(type) && AnimationHeader.isPresentIn(draft)) {
      // Clients would show a still thumbnail, because these types do not reveal an animation.
      Optional<Dimensions> shape = ImageSize.of(draft).map(ThumbnailService::toShape);
      return new MediaInfo(
          shape.isPresent() ? shape.get() : heifShape(draft).orElse(null), null, List.of(), false);
    }
    return inspect(id, draft, type);
  }

  private MediaInfo inspect(FileId id, Path draft, String type) throws IOException {
    if (ContentType.isVideo(type) || ContentType.isAudio(type)) {
      VideoMetadata video = VideoMetadata.of(draft);
      return new MediaInfo(
          video.width() == 0 ? null : new Dimensions(video.width(), video.height()),
          video.durationMs() == 0 ? null : video.durationMs(),
          List.of(),
          false);
    }
    if (type.equals(PDF_TYPE)) {
      return withThumbnails(id, draft, null, ThumbnailRenderer.WIDTHS);
    }
    return ContentType.isImage(type) ? inspectImage(id, draft) : MediaInfo.NONE;
  }

  private MediaInfo inspectImage(FileId id, Path draft) throws IOException {
    Optional<Dimensions> dimensions = ImageSize.of(draft).map(ThumbnailService::toShape);
    Optional<Dimensions> heifDimensions =
        dimensions.isPresent() ? Optional.empty() : heifShape(draft);
    Dimensions shape = dimensions.or(() -> heifDimensions).orElse(null);
    if (shape == null) {
      return MediaInfo.NONE;
    }
    // Not every browser displays HEIF, so such images also get a full-size rendition.
    List<Integer> widths =
        ThumbnailRenderer.WIDTHS.stream()
            .filter(width -> width < shape.width() || heifDimensions.isPresent())
            .toList();
    return widths.isEmpty()
        ? new MediaInfo(shape, null, widths, false)
        : withThumbnails(id, draft, shape, widths);
  }

  private MediaInfo withThumbnails(
      FileId id, Path file, @Nullable Dimensions shape, List<Integer> widths) {
    try {
      return generateThumbnails(id, file, widths)
          .map(size -> new MediaInfo(shape == null ? toShape(size) : shape, null, widths, false))
          .orElseGet(() -> new MediaInfo(shape, null, List.of(), false));
    } catch (IOException e) {
      return failed(id, shape, e);
    }
  }

  private static MediaInfo failed(FileId id, @Nullable Dimensions shape, IOException cause) {
    LOG.warn("Failed to generate the thumbnails of file {}: {}", id, cause.toString());
    return new MediaInfo(shape, null, List.of(), !(cause instanceof WorkerMemoryException));
  }

  /** Generates the thumbnails of a stored file again. */
  MediaInfo regenerate(FileId id, String type) {
    try {
      Blob original = blobStore.find(id).orElse(null);
      if (original == null) {
        return MediaInfo.NONE;
      }
      MediaInfo media;
      try (LocalBlob local = LocalBlob.of(blobStore, original, original.size())) {
        media = inspect(id, local.path(), type);
      }
      if (blobStore.find(id).isEmpty()) {
        blobStore.delete(id); // purged meanwhile, so nothing else would delete the new thumbnails
        return MediaInfo.NONE;
      }
      return media;
    } catch (IOException e) {
      return failed(id, null, e);
    }
  }

  private static Optional<Dimensions> heifShape(Path file) throws IOException {
    return HeifImage.size(file).map(size -> new Dimensions(size.width(), size.height()));
  }

  private static Dimensions toShape(ImageSize size) {
    return new Dimensions(size.width(), size.height());
  }

  /**
   * Generates and stores thumbnails. Returns the file's dimensions, or empty if none could be
   * generated.
   */
  private Optional<ImageSize> generateThumbnails(FileId id, Path file, List<Integer> widths)
      throws IOException {
    SequencedMap<Integer, Path> drafts = new LinkedHashMap<>();
    try {
      for (int width : widths.reversed()) {
        drafts.put(width, blobStore.createTempFile());
      }
      Optional<ImageSize> size = previews.generateThumbnails(file, drafts);
      if (size.isPresent()) {
        for (Map.Entry<Integer, Path> draft : drafts.entrySet()) {
          blobStore.putThumbnail(id, draft.getKey(), draft.getValue());
        }
      }
      return size;
    } finally {
      for (Path draft : drafts.values()) {
        Files.deleteIfExists(draft);
      }
    }
  }
}
