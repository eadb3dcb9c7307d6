package io.kodama.verify.drill;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The results of the drill, formatted as tables and a summary line. */
record Report(List<Loss> losses, List<Check> checks, Duration downtime) {

  boolean held() {
    return losses.stream().allMatch(Loss::held) && checks.stream().allMatch(Check::held);
  }

  List<String> lines() {
    List<String> lines =
        new ArrayList<>(
            List.of(
                "",
                "| lost | acked | of these missing or doubled | longest wait for an ack | messages flowed again |",
                "|---|---:|---:|---:|---:|"));
    losses.forEach(loss -> lines.add(loss.row()));
    lines.addAll(List.of("", "| after the restore | cases | broken |", "|---|---:|---:|"));
    checks.forEach(check -> lines.add(check.row()));
    lines.addAll(List.of("", line()));
    return lines;
  }

  private String line() {
    return "%s: %d services lost while %,d messages were acked; all data lost and brought back in %s"
        .formatted(
            held() ? "HELD" : "BROKEN",
            losses.size(),
            losses.stream().mapToInt(Loss::acked).sum(),
            seconds(downtime));
  }

  static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
  }
}
