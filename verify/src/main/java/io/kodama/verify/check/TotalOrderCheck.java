package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.History;
import io.kodama.verify.history.MessageRow;
import java.util.List;

/**
 * Checks that {@code seq} in each room runs 1, 2, 3 … without gaps, and that every message seen
 * live or in a page matches the final message at that position.
 */
final class TotalOrderCheck implements GuaranteeCheck {

  private final ViolationCollector findings = new ViolationCollector("Total order");
  private final History history;

  TotalOrderCheck(History history) {
    this.history = history;
  }

  @Override
  public void accept(Event event, long line) {
    switch (event) {
      case Event.Received received -> compare(received.room(), received.row(), line);
      case Event.Page page -> page.rows().forEach(row -> compare(page.room(), row, line));
      default -> {}
    }
  }

  private void compare(int room, MessageRow seen, long line) {
    findings.countCase();
    MessageRow stored = history.at(room, seen.seq());
    if (stored == null) {
      findings.addViolation(
          "a client saw a message at seq %d of room %d, but the final history has none"
              .formatted(seen.seq(), room),
          line);
    } else if (!stored.equals(seen)) {
      findings.addViolation(
          "at seq %d of room %d, a client saw a different message than the final history has"
              .formatted(seen.seq(), room),
          List.of(line),
          List.of(stored));
    }
  }

  @Override
  public Verdict verdict() {
    history
        .rooms()
        .forEach(
            (room, rows) -> {
              for (int i = 0; i < rows.size(); i++) {
                if (rows.get(i).seq() != i + 1) {
                  findings.addViolation(
                      "room %d has a gap at seq %d".formatted(room, i + 1),
                      List.of(),
                      List.of(rows.get(i)));
                  break;
                }
              }
            });
    return findings.verdict();
  }
}
