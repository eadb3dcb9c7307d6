package io.kodama.verify.drill;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The results of the drill, formatted as tables and a summary line. */
record DrillReport(List<FailoverResult> failovers, List<RestoreCheck> checks, Duration downtime) {

  boolean passed() {
    return failovers.stream().allMatch(FailoverResult::passed)
        && checks.stream().allMatch(RestoreCheck::passed);
  }

  List<String> lines() {
    List<String> lines =
        new ArrayList<>(
            List.of(
                "",
                "| failed service | acked | missing or duplicated | longest ack wait | recovery"
                    + " time |",
                "|---|---:|---:|---:|---:|"));
    failovers.forEach(failover -> lines.add(failover.row()));
    lines.addAll(List.of("", "| check after the restore | cases | failures |", "|---|---:|---:|"));
    checks.forEach(check -> lines.add(check.row()));
    lines.addAll(List.of("", summary()));
    return lines;
  }

  private String summary() {
    return "%s: %d services failed while %,d messages were acked; all data deleted and restored in %s"
        .formatted(
            passed() ? "HELD" : "BROKEN",
            failovers.size(),
            failovers.stream().mapToInt(FailoverResult::acked).sum(),
            seconds(downtime));
  }

  static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
  }
}
