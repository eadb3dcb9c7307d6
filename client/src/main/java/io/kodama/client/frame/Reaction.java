package io.kodama.client.frame;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One reaction to a message, aggregated over all users.
 *
 * @param reaction an emoji or a word
 * @param userIds the three most recent users, newest first
 * @param mine whether the current user has this reaction; null in a change that leaves it unchanged
 */
public record Reaction(String reaction, int count, List<String> userIds, @Nullable Boolean mine) {

  public Reaction {
    userIds = List.copyOf(userIds);
  }

  Reaction withMine(boolean isMine) {
    return new Reaction(reaction, count, userIds, isMine);
  }
}
