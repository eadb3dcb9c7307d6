package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Checks that upgraded servers reject a gated feature with a clear error while an old server runs,
 * accept it in the end, and reject nothing else.
 */
final class VersionGatingCheck implements GuaranteeCheck {

  private static final Pattern GATE_ERROR =
      Pattern.compile("not_allowed: .*until all servers are upgraded.*");

  private final Map<Long, Event.SampleResult> resultsByLine = new TreeMap<>();

  /** The line at which the last old server began to stop. */
  private long lastUpgradeLine;

  @Override
  public void accept(Event event, long line) {
    switch (event) {
      case Event.SampleResult result -> resultsByLine.put(line, result);
      case Event.Fault fault when fault.fault().equals(Event.UPGRADE) && fault.begins() ->
          lastUpgradeLine = line;
      default -> {}
    }
  }

  @Override
  public Verdict verdict() {
    ViolationCollector findings = new ViolationCollector("Version gating");
    Set<String> gated = new TreeSet<>();
    Map<String, Long> stillOff = new TreeMap<>();
    resultsByLine.forEach(
        (line, result) -> {
          findings.countCase();
          if (result.rejection().isEmpty()) {
            stillOff.remove(result.kind());
            if (result.gated() && line < lastUpgradeLine) {
              findings.addViolation(
                  result.kind() + " was accepted while an old server ran", line, lastUpgradeLine);
            }
          } else if (result.gated() && GATE_ERROR.matcher(result.rejection()).matches()) {
            gated.add(result.kind());
            stillOff.put(result.kind(), line);
          } else {
            findings.addViolation(result.kind() + " got an unexpected error", line);
          }
        });
    stillOff.forEach(
        (kind, line) -> findings.addViolation(kind + " was still off at the end", line));
    return findings.verdict("gated: " + (gated.isEmpty() ? "nothing" : String.join(", ", gated)));
  }
}
