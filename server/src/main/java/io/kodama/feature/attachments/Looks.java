package io.kodama.feature.attachments;

import io.kodama.model.Attachment.Shape;
import io.kodama.model.FileId;
import io.kodama.platform.blob.FileVault;
import io.kodama.platform.image.PictureSize;
import io.kodama.platform.image.Previews;
import io.kodama.platform.media.ContentType;
import io.kodama.platform.media.FileName;
import io.kodama.platform.media.Film;
import io.kodama.platform.media.HeifPicture;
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
final class Looks {

  private static final String DOCUMENT = "application/pdf";

  private final FileVault vault;
  private final Previews previews;

  Looks(FileVault vault, Previews previews) {
    this.vault = vault;
    this.previews = previews;
  }

  /**
   * Warms up the thumbnail generator if the file will need it.
   *
   * @param beginning a buffer with the first bytes of the file
   * @param count the number of bytes in the buffer
   */
  void expect(byte[] beginning, int count, String name) {
    byte[] first = Arrays.copyOf(beginning, Math.min(count, ContentType.BEGINNING));
    String type = ContentType.of(first, FileName.of(name));
    if (type.equals(DOCUMENT) || ContentType.isPicture(type)) {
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
  record Look(@Nullable Shape shape, @Nullable Long durationMs, List<Integer> previews) {}

  /**
   * Inspects a file and stores its thumbnails.
   *
   * @param type from {@link ContentType}
   */
  Look of(FileId id, Path draft, String type) throws IOException {
    if (ContentType.isFilm(type) || ContentType.isSound(type)) {
      Film film = Film.of(draft);
      return new Look(
          film.width() == 0 ? null : new Shape(film.width(), film.height()),
          film.durationMs() == 0 ? null : film.durationMs(),
          List.of());
    }
    if (type.equals(DOCUMENT)) {
      Optional<PictureSize> page = make(id, draft, Previews.WIDTHS);
      return new Look(
          page.map(Looks::shape).orElse(null),
          null,
          page.isPresent() ? Previews.WIDTHS : List.of());
    }
    return ContentType.isPicture(type) ? picture(id, draft) : new Look(null, null, List.of());
  }

  private Look picture(FileId id, Path draft) throws IOException {
    Optional<Shape> known = PictureSize.of(draft).map(Looks::shape);
    Optional<Shape> fromPhone =
        known.isPresent()
            ? Optional.empty()
            : HeifPicture.size(draft).map(size -> new Shape(size.width(), size.height()));
    Shape shape = known.or(() -> fromPhone).orElse(null);
    if (shape == null) {
      return new Look(null, null, List.of());
    }
    // Not every browser displays HEIF, so such images also get a full-size rendition.
    List<Integer> widths =
        Previews.WIDTHS.stream()
            .filter(width -> width < shape.width() || fromPhone.isPresent())
            .toList();
    boolean isMade = !widths.isEmpty() && make(id, draft, widths).isPresent();
    return new Look(shape, null, isMade ? widths : List.of());
  }

  private static Shape shape(PictureSize size) {
    return new Shape(size.width(), size.height());
  }

  /**
   * Generates and stores thumbnails. Returns the file's dimensions, or empty if none could be
   * generated.
   */
  private Optional<PictureSize> make(FileId id, Path file, List<Integer> widths)
      throws IOException {
    SequencedMap<Integer, Path> drafts = new LinkedHashMap<>();
    try {
      for (int width : widths.reversed()) {
        drafts.put(width, vault.newDraft());
      }
      Optional<PictureSize> made = previews.make(file, drafts);
      if (made.isPresent()) {
        for (Map.Entry<Integer, Path> draft : drafts.entrySet()) {
          vault.keepPreview(id, draft.getKey(), draft.getValue());
        }
      }
      return made;
    } finally {
      for (Path draft : drafts.values()) {
        Files.deleteIfExists(draft);
      }
    }
  }
}
