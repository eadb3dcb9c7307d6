package io.kodama.model;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A file of a room, as those who read about it see it.
 *
 * @param name as people see it, never a path
 * @param contentType what the bytes are, whatever they were said to be
 * @param size in bytes, of what is kept
 * @param shape null for what is not to be looked at
 * @param durationMs null for what does not play, or where it is not known how long
 * @param previews how wide the smaller pictures of it are, in pixels, the smallest first
 */
public record Attachment(
    FileId fileId,
    String name,
    String contentType,
    long size,
    @Nullable Shape shape,
    @Nullable Long durationMs,
    List<Integer> previews) {

  /** The most files that one message has. */
  public static final int MAX_IN_MESSAGE = 10;

  /**
   * In pixels, as shown: turned as the camera was held.
   *
   * @param width greater than zero
   * @param height greater than zero
   */
  public record Shape(int width, int height) {}

  /** What stands in a message of files alone, for clients that know none: a name in each line. */
  public static String content(List<Attachment> files) {
    return files.isEmpty()
        ? Message.DELETED_CONTENT
        : String.join("\n", files.stream().map(Attachment::name).toList());
  }

  /** For how long a file may wait until a message takes it up. */
  public static final Duration MAX_UNATTACHED_AGE = Duration.ofDays(1);
}
