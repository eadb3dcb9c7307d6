package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.History;
import io.kodama.verify.history.MessageRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that every message in the history was sent by a client, appears once regardless of
 * retries, and has a unique {@code message_id}.
 */
final class ExactlyOnceCheck implements GuaranteeCheck {

  private final ViolationCollector findings = new ViolationCollector("Exactly once");
  private final SendIndex facts;
  private final History history;

  ExactlyOnceCheck(SendIndex facts, History history) {
    this.facts = facts;
    this.history = history;
  }

  @Override
  public void accept(Event event, long line) {}

  @Override
  public Verdict verdict() {
    Map<Long, MessageRow> seen = new HashMap<>();
    List<MessageRow> all = new ArrayList<>();
    history
        .rooms()
        .forEach(
            (room, rows) -> {
              for (MessageRow row : rows) {
                findings.countCase();
                all.add(row);
                check(room, row, seen.putIfAbsent(row.n(), row));
              }
            });
    all.sort(Comparator.comparingLong(MessageRow::id));
    for (int i = 1; i < all.size(); i++) {
      if (all.get(i).id() == all.get(i - 1).id() && all.get(i).n() != all.get(i - 1).n()) {
        findings.addViolation(
            "two messages have the id " + all.get(i).id(),
            List.of(),
            List.of(all.get(i - 1), all.get(i)));
      }
    }
    return findings.verdict();
  }

  private void check(
      int room, MessageRow row, @org.jspecify.annotations.Nullable MessageRow before) {
    if (!facts.wasSent(row.n())) {
      findings.addViolation(
          "room %d contains a message that was never sent".formatted(room),
          List.of(),
          List.of(row));
    } else if (before != null) {
      findings.addViolation(
          "message %d is in the history twice".formatted(row.n()),
          List.of(facts.sendLine(row.n())),
          List.of(before, row));
    }
  }
}
