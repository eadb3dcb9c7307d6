package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.Row;

/**
 * Checks that a page starts right after its cursor and has no gaps. A client that continues from
 * the end of a page then has all earlier messages, and none can appear behind its cursor.
 */
final class NoSkippedCursor implements Promise {

  private final Findings findings = new Findings("No skipped cursor");

  @Override
  public void see(Event event, long line) {
    if (event instanceof Event.Page page) {
      findings.checked();
      long next = page.after() + 1;
      for (Row row : page.rows()) {
        if (row.seq() != next) {
          findings.broken(
              "a page of room %d after %d has %d where %d belongs"
                  .formatted(page.room(), page.after(), row.seq(), next),
              line);
          return;
        }
        next++;
      }
      if (page.rows().isEmpty() && page.more()) {
        findings.broken(
            "a page of room %d after %d is empty and says that there is more"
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
