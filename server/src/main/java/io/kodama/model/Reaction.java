package io.kodama.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One reaction to a message, aggregated over its users.
 *
 * @param reaction an emoji or a word, normalized by {@link ReactionText}
 * @param userIds the last three users, most recent first
 * @param mine whether the reader has reacted; null if not specified
 */
public record Reaction(String reaction, long count, List<UserId> userIds, @Nullable Boolean mine) {

  /** The number of users listed. */
  public static final int MAX_LISTED_USERS = 3;

  public Reaction(String reaction, long count, List<UserId> userIds) {
    this(reaction, count, userIds, null);
  }

  /** Returns a copy personalized for one reader. */
  public Reaction withMine(boolean mine) {
    return new Reaction(reaction, count, userIds, mine);
  }
}
