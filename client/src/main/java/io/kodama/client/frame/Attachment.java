package io.kodama.client.frame;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A file attached to a message.
 *
 * @param name the display name, never a path
 * @param contentType the media type of the content
 * @param size the size in bytes
 * @param width the display width in pixels, or null if the file is not visual
 * @param durationMs the playback duration, or null if unknown
 * @param preview the widths of the available thumbnails
 */
public record Attachment(
    String fileId,
    String name,
    String contentType,
    long size,
    @Nullable Integer width,
    @Nullable Integer height,
    @Nullable Long durationMs,
    List<Integer> preview) {

  public Attachment {
    preview = preview == null ? List.of() : List.copyOf(preview); // the field may be absent in JSON
  }
}
