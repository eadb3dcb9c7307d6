package io.kodama.client.frame;

import org.jspecify.annotations.Nullable;

/**
 * The confirmations of a message whose author asked for them.
 *
 * @param mine whether the current user has confirmed; null in a change that leaves it unchanged
 */
public record Confirmations(int count, @Nullable Boolean mine) {

  /** Fills in an absent {@code mine} from an earlier state. */
  Confirmations keepingMine(@Nullable Confirmations earlier) {
    return mine != null
        ? this
        : new Confirmations(count, earlier != null && Boolean.TRUE.equals(earlier.mine));
  }
}
