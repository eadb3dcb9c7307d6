package io.kodama.client.frame;

import java.util.List;

/** A page of one room's messages in their current state, in ascending {@code seq} order. */
public final class PostPage {

  private final List<Post> posts;
  private final long rev;
  private final boolean hasMore;
  private final boolean hasBefore;
  private final boolean hasAfter;

  public PostPage(
      List<Post> posts, long rev, boolean hasMore, boolean hasBefore, boolean hasAfter) {
    this.posts = List.copyOf(posts);
    this.rev = rev;
    this.hasMore = hasMore;
    this.hasBefore = hasBefore;
    this.hasAfter = hasAfter;
  }

  public List<Post> posts() {
    return posts;
  }

  /**
   * Returns the room's revision before the page was read. Applying all later changes gives the
   * current state. When merging pages, use the lowest revision.
   */
  public long rev() {
    return rev;
  }

  /** Returns whether there are more messages in the requested direction. */
  public boolean hasMore() {
    return hasMore;
  }

  /** For a page around a message, returns whether there are older messages. */
  public boolean hasBefore() {
    return hasBefore;
  }

  /** For a page around a message, returns whether there are newer messages. */
  public boolean hasAfter() {
    return hasAfter;
  }
}
