package io.kodama.client.frame;

import java.util.List;

/**
 * A batch of changes between two revisions of a room: the current state of each changed message, in
 * ascending {@code rev} order.
 */
public final class Changes {

  private final String roomId;
  private final long afterRev;
  private final long rev;
  private final List<Post> posts;
  private final boolean hasMore;

  public Changes(String roomId, long afterRev, long rev, List<Post> posts, boolean hasMore) {
    this.roomId = roomId;
    this.afterRev = afterRev;
    this.rev = rev;
    this.posts = List.copyOf(posts);
    this.hasMore = hasMore;
  }

  public String roomId() {
    return roomId;
  }

  /**
   * Returns the starting revision. A reader before it is missing earlier changes; a reader at or
   * after {@link #rev} already has these.
   */
  public long afterRev() {
    return afterRev;
  }

  /** Returns the reader's revision after applying this batch. */
  public long rev() {
    return rev;
  }

  public List<Post> posts() {
    return posts;
  }

  /** Returns whether the room is known to have later changes. */
  public boolean hasMore() {
    return hasMore;
  }

  @Override
  public String toString() {
    return "Changes[" + roomId + ", " + afterRev + " to " + rev + ", " + posts.size() + " posts]";
  }
}
