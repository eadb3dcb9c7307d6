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
 * @param userIds the last {@link #MAX_LISTED_USERS} users who replied, most recent first
 */
public record ThreadSummary(long count, long lastSeq, Instant lastAt, List<UserId> userIds) {

  /** The number of users listed. */
  public static final int MAX_LISTED_USERS = 3;

  /**
   * Returns the summary after another reply.
   *
   * @param before null for the first reply
   */
  public static ThreadSummary withReply(@Nullable ThreadSummary before, Message reply) {
    List<UserId> users =
        Stream.concat(
                Stream.of(reply.userId()),
                before == null ? Stream.empty() : before.userIds().stream())
            .distinct()
            .limit(MAX_LISTED_USERS)
            .toList();
    return new ThreadSummary(
        before == null ? 1 : before.count() + 1, reply.seq(), reply.timestamp(), users);
  }

  /** Returns the summary with one reply fewer, or null if none remains. */
  public @Nullable ThreadSummary withOneFewer() {
    return count == 1 ? null : new ThreadSummary(count - 1, lastSeq, lastAt, userIds);
  }
}
