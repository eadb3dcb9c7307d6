package io.kodama.feature.attachments;

import io.kodama.model.Attachment.Dimensions;
import io.kodama.model.FileId;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.image.ImageSize;
import io.kodama.platform.image.ThumbnailGenerator;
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

/**
 * Extracts display metadata from files and generates their thumbnails. Thread-safe and blocking.
 */
record ThumbnailService(BlobStore blobStore, ThumbnailGenerator previews) {

  private static final String PDF_TYPE = "application/pdf";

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
   */
  record MediaInfo(@Nullable Dimensions shape, @Nullable Long durationMs, List<Integer> previews) {}

  /**
   * Inspects a file and stores its thumbnails.
   *
   * @param type from {@link ContentType}
   */
  MediaInfo inspect(FileId id, Path draft, String type) throws IOException {
    if (ContentType.isVideo(type) || ContentType.isAudio(type)) {
      VideoMetadata video = VideoMetadata.of(draft);
      return new MediaInfo(
          video.width() == 0 ? null : new Dimensions(video.width(), video.height()),
          video.durationMs() == 0 ? null : video.durationMs(),
          List.of());
    }
    if (type.equals(PDF_TYPE)) {
      Optional<ImageSize> page = generateThumbnails(id, draft, ThumbnailGenerator.WIDTHS);
      return new MediaInfo(
          page.map(ThumbnailService::toShape).orElse(null),
          null,
          page.isPresent() ? ThumbnailGenerator.WIDTHS : List.of());
    }
    return ContentType.isImage(type)
        ? inspectImage(id, draft)
        : new MediaInfo(null, null, List.of());
  }

  private MediaInfo inspectImage(FileId id, Path draft) throws IOException {
    Optional<Dimensions> dimensions = ImageSize.of(draft).map(ThumbnailService::toShape);
    Optional<Dimensions> heifDimensions =
        dimensions.isPresent()
            ? Optional.empty()
            : HeifImage.size(draft).map(size -> new Dimensions(size.width(), size.height()));
    Dimensions shape = dimensions.or(() -> heifDimensions).orElse(null);
    if (shape == null) {
      return new MediaInfo(null, null, List.of());
    }
    // Not every browser displays HEIF, so such images also get a full-size rendition.
    List<Integer> widths =
        ThumbnailGenerator.WIDTHS.stream()
            .filter(width -> width < shape.width() || heifDimensions.isPresent())
            .toList();
    boolean generated = !widths.isEmpty() && generateThumbnails(id, draft, widths).isPresent();
    return new MediaInfo(shape, null, generated ? widths : List.of());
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
      Optional<ImageSize> size = previews.generate(file, drafts);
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
