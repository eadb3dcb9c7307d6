package io.kodama.verify.workload;

import java.time.Duration;

/**
 * The time needed to recover from a fault.
 *
 * @param messages until new messages from every sender reached every recipient
 * @param api until a history request succeeded
 */
public record RecoveryTime(Duration messages, Duration api) {

  /** Returns the time until both had recovered. */
  public Duration total() {
    return messages.compareTo(api) > 0 ? messages : api;
  }

  /** Returns these times measured from an earlier starting point. */
  public RecoveryTime since(Duration earlier) {
    return new RecoveryTime(messages.plus(earlier), api.plus(earlier));
  }

  @Override
  public String toString() {
    return "messages recovered after %.1f s, the API after %.1f s"
        .formatted(messages.toMillis() / 1e3, api.toMillis() / 1e3);
  }
}
