package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.History;
import io.kodama.verify.history.Row;
import java.util.List;

/**
 * Checks that every acked message is in the history, unchanged. The members-only guarantee allows
 * one exception: a removal of the sender that follows the send may be applied first. Such messages
 * are counted separately.
 */
final class AckedIsKept implements Promise {

  private final Findings findings = new Findings("Acked is kept");
  private final Facts facts;
  private final Memberships memberships;
  private final History history;

  AckedIsKept(Facts facts, Memberships memberships, History history) {
    this.facts = facts;
    this.memberships = memberships;
    this.history = history;
  }

  @Override
  public void see(Event event, long line) {}

  @Override
  public Verdict verdict() {
    long overtaken = 0;
    for (int n = 0; n < facts.messages(); n++) {
      if (!facts.wasAcked(n)) {
        continue;
      }
      findings.checked();
      Row row = history.of(n);
      if (row != null) {
        compare(n, row);
      } else if (maybeRefusedLater(n)) {
        overtaken++;
      } else {
        findings.broken(
            "message %d was acked and is not in the history".formatted(n),
            facts.sendLine(n),
            facts.ackLine(n));
      }
    }
    return findings.verdict(
        overtaken == 0 ? "" : overtaken + " acked messages were overtaken by a removal");
  }

  private void compare(int n, Row row) {
    if (history.roomOf(n) != facts.roomOf(n)
        || row.user() != facts.userOf(n)
        || row.sum() != facts.sumOf(n)) {
      findings.broken(
          "message %d is in the history, but not as it was sent".formatted(n),
          List.of(facts.sendLine(n), facts.ackLine(n)),
          List.of(row));
    }
  }

  private boolean maybeRefusedLater(int n) {
    int room = facts.roomOf(n);
    int user = facts.userOf(n);
    return memberships.maybeRemovedSince(room, user, facts.firstAt(n))
        || memberships.outside(room, user, facts.firstAt(n)) != null;
  }
}
