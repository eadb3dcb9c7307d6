package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks that deleted or replaced message text remains in no table of any store. */
final class ErasureCheck implements GuaranteeCheck {

  private record TableScan(Event.StoredTexts found, long line) {}

  private final ViolationCollector findings = new ViolationCollector("Erasure");
  private final OperationIndex operations;
  private final List<TableScan> scans = new ArrayList<>();
  private final Set<Long> present = new HashSet<>();

  ErasureCheck(OperationIndex operations) {
    this.operations = operations;
  }

  @Override
  public void accept(Event event, long line) {
    if (event instanceof Event.StoredTexts found) {
      scans.add(new TableScan(found, line));
    } else if (event instanceof Event.FinalState copied && copied.by().equals(Event.FRESH)) {
      present.add(copied.state().wording());
    }
  }

  @Override
  public Verdict verdict() {
    Set<Long> open = operations.indeterminateTextIds();
    for (TableScan scan : scans) {
      for (long textId : scan.found().wordings()) {
        findings.countCase();
        if (!present.contains(textId) && !open.contains(textId)) {
          findings.addViolation(
              "%s still contains text %d, which was deleted or replaced"
                  .formatted(scan.found().where(), textId),
              scan.line());
        }
      }
    }
    return findings.verdict();
  }
}
