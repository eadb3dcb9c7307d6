package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.History;
import io.kodama.verify.history.MessageRow;
import java.util.List;

/**
 * Checks that every acked message is in the history, unchanged. The members-only guarantee allows
 * one exception: a removal of the sender that follows the send may be applied first. Such messages
 * are counted separately.
 */
final class DurabilityCheck implements GuaranteeCheck {

  private final ViolationCollector findings = new ViolationCollector("Durability");
  private final SendIndex facts;
  private final MembershipTimeline memberships;
  private final History history;

  DurabilityCheck(SendIndex facts, MembershipTimeline memberships, History history) {
    this.facts = facts;
    this.memberships = memberships;
    this.history = history;
  }

  @Override
  public void accept(Event event, long line) {}

  @Override
  public Verdict verdict() {
    long overtaken = 0;
    for (int n = 0; n < facts.messageCount(); n++) {
      if (!facts.wasAcked(n)) {
        continue;
      }
      findings.countCase();
      MessageRow row = history.of(n);
      if (row != null) {
        compare(n, row);
      } else if (mayBeRejectedLater(n)) {
        overtaken++;
      } else {
        findings.addViolation(
            "message %d was acked but is not in the history".formatted(n),
            facts.sendLine(n),
            facts.ackLine(n));
      }
    }
    return findings.verdict(
        overtaken == 0
            ? ""
            : overtaken + " acked messages were rejected because their sender was removed first");
  }

  private void compare(int n, MessageRow row) {
    if (history.roomOf(n) != facts.roomOf(n)
        || row.user() != facts.userOf(n)
        || row.sum() != facts.checksumOf(n)) {
      findings.addViolation(
          "message %d in the history differs from the message sent".formatted(n),
          List.of(facts.sendLine(n), facts.ackLine(n)),
          List.of(row));
    }
  }

  private boolean mayBeRejectedLater(int n) {
    int room = facts.roomOf(n);
    int user = facts.userOf(n);
    return memberships.mayBeRemovedSince(room, user, facts.firstAt(n))
        || memberships.absenceAt(room, user, facts.firstAt(n)) != null;
  }
}
