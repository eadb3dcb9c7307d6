package io.kodama.model;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A file in a room, as shown to readers.
 *
 * @param name the display name, never a path
 * @param contentType the type detected from the content, not the declared one
 * @param size the stored size in bytes
 * @param shape null if the file is not visual
 * @param durationMs null if the file is not playable or the duration is unknown
 * @param previews the widths of its thumbnails in pixels, smallest first
 */
public record Attachment(
    FileId fileId,
    String name,
    String contentType,
    long size,
    @Nullable Dimensions shape,
    @Nullable Long durationMs,
    List<Integer> previews) {

  /** How long a file may remain unattached to a message. */
  public static final Duration MAX_UNATTACHED_AGE = Duration.ofDays(1);

  /** The maximum number of files per message. */
  public static final int MAX_PER_MESSAGE = 10;

  /** The maximum for a message with blocks, whose images are files too. */
  public static final int MAX_WITH_BLOCKS = 100;

  /**
   * The display size in pixels, after applying the camera's rotation.
   *
   * @param width greater than zero
   * @param height greater than zero
   */
  public record Dimensions(int width, int height) {}

  /**
   * Returns whether this is a voice message: an audio file with a duration and the name of a
   * recording. The web app's {@code content/voiceMessage.ts} has the same rule.
   */
  public boolean isVoiceMessage() {
    return durationMs != null
        && name.startsWith("voice-message")
        && contentType.startsWith("audio/");
  }

  /**
   * Returns the fallback text of a message that has only files, for clients without file support:
   * one name per line.
   */
  public static String fallbackContent(List<Attachment> files) {
    return files.isEmpty()
        ? Message.DELETED_CONTENT
        : String.join("\n", files.stream().map(Attachment::name).toList());
  }
}
