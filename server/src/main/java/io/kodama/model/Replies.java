package io.kodama.model;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A summary of a thread's replies, excluding deleted ones. It belongs to the thread's root message.
 *
 * @param count at least one
 * @param lastSeq the newest reply
 * @param userIds the last {@link #NAMED} users who replied, most recent first
 */
public record Replies(long count, long lastSeq, Instant lastAt, List<UserId> userIds) {

  /** The number of users listed. */
  public static final int NAMED = 3;

  /**
   * Returns the summary after another reply.
   *
   * @param before null for the first reply
   */
  public static Replies after(@Nullable Replies before, Message answer) {
    List<UserId> users =
        Stream.concat(
                Stream.of(answer.userId()),
                before == null ? Stream.empty() : before.userIds().stream())
            .distinct()
            .limit(NAMED)
            .toList();
    return new Replies(
        before == null ? 1 : before.count() + 1, answer.seq(), answer.timestamp(), users);
  }

  /** Returns the summary with one reply fewer, or null if none remains. */
  public @Nullable Replies less() {
    return count == 1 ? null : new Replies(count - 1, lastSeq, lastAt, userIds);
  }
}
