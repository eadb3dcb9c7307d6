package io.kodama.client.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of search results with close matches.
 *
 * @param messages the exact matches
 * @param closeMatches at most 50 messages that match approximately or by the text of a file, best
 *     first; empty after the first page
 * @param threads the first messages of the threads of the returned replies
 * @param nextCursor null on the last page
 * @param incomplete whether the server's search index is not up to date, so that messages may be
 *     missing
 */
public record SearchResults(
    List<FoundPost> messages,
    List<CloseMatch> closeMatches,
    List<FoundPost> threads,
    @Nullable String nextCursor,
    boolean incomplete) {

  public SearchResults {
    closeMatches = closeMatches == null ? List.of() : List.copyOf(closeMatches);
    threads = threads == null ? List.of() : List.copyOf(threads);
  }
}
