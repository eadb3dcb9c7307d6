package io.kodama.client.http;

import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/** A message search request. Immutable: each modifier returns a copy. */
public final class PostSearch {

  private final String text;
  private final boolean bestFirst;
  private final @Nullable ZoneId zone;
  private final @Nullable Integer limit;
  private final @Nullable String cursor;

  private PostSearch(
      String text,
      boolean bestFirst,
      @Nullable ZoneId zone,
      @Nullable Integer limit,
      @Nullable String cursor) {
    this.text = text;
    this.bestFirst = bestFirst;
    this.zone = zone;
    this.limit = limit;
    this.cursor = cursor;
  }

  /**
   * Returns a search sorted by newest first.
   *
   * @param text words, {@code "exact phrases"}, {@code -exclusions} and filters such as {@code
   *     from:ann in:"spring party" after:2026-12-01 has:file}; at most 1,000 characters
   */
  public static PostSearch of(String text) {
    return new PostSearch(text, false, null, null, null);
  }

  /** Sorts by relevance. */
  public PostSearch bestFirst() {
    return new PostSearch(text, true, zone, limit, cursor);
  }

  /** Sets the time zone for date filters. The default is UTC. */
  public PostSearch in(ZoneId timeZone) {
    return new PostSearch(text, bestFirst, timeZone, limit, cursor);
  }

  /** Sets the page size, from 1 to 200. The default is 50. */
  public PostSearch limit(int messages) {
    return new PostSearch(text, bestFirst, zone, messages, cursor);
  }

  /** Continues after a page of the same search. */
  public PostSearch after(String nextCursor) {
    return new PostSearch(text, bestFirst, zone, limit, nextCursor);
  }

  QueryBuilder toQuery() {
    return new QueryBuilder("/search")
        .with("q", text)
        .with("sort", bestFirst ? "best" : null)
        .with("time_zone", zone)
        .with("limit", limit)
        .with("cursor", cursor);
  }
}
