package io.kodama.client.frame;

import java.util.List;

/**
 * The outcome of a call, on the message that the server posts when the call ends.
 *
 * @param durationS the duration in seconds
 * @param userIds the users who joined, including the one who started the call
 * @param missed whether no second user joined
 */
public record CallSummary(long durationS, List<String> userIds, boolean missed) {

  public CallSummary {
    userIds = List.copyOf(userIds);
  }
}
