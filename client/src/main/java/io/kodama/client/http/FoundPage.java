package io.kodama.client.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Messages of several rooms that say what was looked for.
 *
 * @param nextCursor null when there are no more
 * @param incomplete whether the server is still building its search index, so that messages may be
 *     missing
 */
public record FoundPage(List<FoundPost> messages, @Nullable String nextCursor, boolean incomplete) {

  /** Creates a page from a complete index. */
  public FoundPage(List<FoundPost> messages, @Nullable String nextCursor) {
    this(messages, nextCursor, false);
  }
}
