package io.kodama.client.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of search results across rooms.
 *
 * @param nextCursor null on the last page
 * @param incomplete whether the server's search index is not up to date, so that messages may be
 *     missing
 */
public record FoundPage(List<FoundPost> messages, @Nullable String nextCursor, boolean incomplete) {

  /** Creates a page from a complete index. */
  public FoundPage(List<FoundPost> messages, @Nullable String nextCursor) {
    this(messages, nextCursor, false);
  }
}
