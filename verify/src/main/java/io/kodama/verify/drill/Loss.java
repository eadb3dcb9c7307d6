package io.kodama.verify.drill;

import java.time.Duration;
import java.util.Optional;

/**
 * The effect on users of losing one service node.
 *
 * @param acked the number of messages sent after the loss and acked
 * @param unanswered the number of those messages that were not acked
 * @param missing the number of acked messages that never appeared in the history
 * @param doubled the number of acked messages that appear in it more than once
 * @param flow the time until messages flowed between all users again, or empty on timeout
 * @param since describes the point that this time is measured from
 */
record Loss(
    String what,
    int acked,
    int unanswered,
    int missing,
    int doubled,
    Duration longestWait,
    Optional<Duration> flow,
    String since) {

  boolean held() {
    return unanswered + missing + doubled == 0 && acked > 0 && flow.isPresent();
  }

  String row() {
    return "| %s | %,d%s | %d | %s | %s |"
        .formatted(
            what,
            acked,
            unanswered == 0 ? "" : ", **%,d not**".formatted(unanswered),
            missing + doubled,
            Report.seconds(longestWait),
            flow.map(Report::seconds).orElse("**never**") + since);
  }

  String words() {
    return "%,d messages acked since, %d missing or doubled, the longest wait %s"
        .formatted(acked, missing + doubled, Report.seconds(longestWait));
  }
}
