package io.kodama.client.frame;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a forwarded message. The author, room and {@code seq} are null unless the source is a
 * channel.
 */
public record Forwarded(
    Instant timestamp,
    String content,
    List<Attachment> files,
    @Nullable String userId,
    @Nullable String roomId,
    @Nullable Long seq) {

  public Forwarded {
    files = List.copyOf(files);
  }
}
