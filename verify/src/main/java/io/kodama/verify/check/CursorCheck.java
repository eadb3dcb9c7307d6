package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.MessageRow;

/**
 * Checks that a page starts right after its cursor and has no gaps. A client that continues from
 * the end of a page then has all earlier messages, and none can appear behind its cursor.
 */
final class CursorCheck implements GuaranteeCheck {

  private final ViolationCollector findings = new ViolationCollector("No skipped cursor");

  @Override
  public void accept(Event event, long line) {
    if (event instanceof Event.Page page) {
      findings.countCase();
      long next = page.after() + 1;
      for (MessageRow row : page.rows()) {
        if (row.seq() != next) {
          findings.addViolation(
              "a page of room %d after seq %d has seq %d instead of %d"
                  .formatted(page.room(), page.after(), row.seq(), next),
              line);
          return;
        }
        next++;
      }
      if (page.rows().isEmpty() && page.more()) {
        findings.addViolation(
            "a page of room %d after seq %d is empty but has has_more set"
                .formatted(page.room(), page.after()),
            line);
      }
    }
  }

  @Override
  public Verdict verdict() {
    return findings.verdict();
  }
}
