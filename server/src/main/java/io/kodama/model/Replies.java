package io.kodama.model;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What was answered in a thread, but for what was deleted; it stands with the message that begins
 * it.
 *
 * @param count at least one
 * @param lastSeq the newest answer
 * @param userIds the last {@link #NAMED} who answered, the last first
 */
public record Replies(long count, long lastSeq, Instant lastAt, List<UserId> userIds) {

  /** How many people are named. */
  public static final int NAMED = 3;

  /**
   * The same once it was answered again.
   *
   * @param before null for the first answer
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

  /** The same without one answer; null when it was the only one. */
  public @Nullable Replies less() {
    return count == 1 ? null : new Replies(count - 1, lastSeq, lastAt, userIds);
  }
}
