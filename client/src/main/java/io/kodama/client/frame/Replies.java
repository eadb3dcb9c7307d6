package io.kodama.client.frame;

import java.time.Instant;
import java.util.List;

/**
 * A summary of a thread's replies, excluding deleted ones.
 *
 * @param userIds the three most recent users who replied
 */
public record Replies(int count, long lastSeq, Instant lastAt, List<String> userIds) {

  public Replies {
    userIds = List.copyOf(userIds);
  }
}
