package io.kodama.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How some members answered a message.
 *
 * @param reaction an emoji or a word, as {@link ReactionText} writes it
 * @param userIds the last three, the last first
 * @param mine whether the reader is one of them; null where that is not said
 */
public record Reaction(String reaction, long count, List<UserId> userIds, @Nullable Boolean mine) {

  /** How many users are named. */
  public static final int NAMED = 3;

  public Reaction(String reaction, long count, List<UserId> userIds) {
    this(reaction, count, userIds, null);
  }

  /** The same, as one reader sees it. */
  public Reaction withMine(boolean mine) {
    return new Reaction(reaction, count, userIds, mine);
  }
}
