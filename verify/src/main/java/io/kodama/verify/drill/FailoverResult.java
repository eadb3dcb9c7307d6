package io.kodama.verify.drill;

import java.time.Duration;
import java.util.Optional;

/**
 * The effect on users of losing one service node.
 *
 * @param acked the number of messages sent after the loss and acked
 * @param unacked the number of those messages that were not acked
 * @param missing the number of acked messages that never appeared in the history
 * @param duplicated the number of acked messages that appear in it more than once
 * @param recovery the time until messages flowed between all users again, or empty on timeout
 * @param since describes the point that this time is measured from
 */
record FailoverResult(
    String description,
    int acked,
    int unacked,
    int missing,
    int duplicated,
    Duration longestWait,
    Optional<Duration> recovery,
    String since) {

  boolean passed() {
    return unacked + missing + duplicated == 0 && acked > 0 && recovery.isPresent();
  }

  String row() {
    return "| %s | %,d%s | %d | %s | %s |"
        .formatted(
            description,
            acked,
            unacked == 0 ? "" : ", **%,d not acked**".formatted(unacked),
            missing + duplicated,
            DrillReport.seconds(longestWait),
            recovery.map(DrillReport::seconds).orElse("**never**") + since);
  }

  String summary() {
    return "%,d messages acked since the failure, %d missing or duplicated, longest ack wait %s"
        .formatted(acked, missing + duplicated, DrillReport.seconds(longestWait));
  }
}
