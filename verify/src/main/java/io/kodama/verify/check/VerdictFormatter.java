package io.kodama.verify.check;

import io.kodama.verify.history.EventCodec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Formats verdicts as text, with the log lines that prove each violation. */
public final class VerdictFormatter {

  private VerdictFormatter() {}

  /**
   * Returns one line per guarantee, followed by the shortest examples of each violated one.
   *
   * @param log the event log, which is read only if there is a violation
   */
  public static List<String> format(List<Verdict> verdicts, Path log) {
    Set<Long> lineNumbers = new TreeSet<>();
    for (Verdict verdict : verdicts) {
      verdict.examples().forEach(example -> lineNumbers.addAll(example.lines()));
    }
    Map<Long, String> lines = readLines(log, lineNumbers);
    List<String> text = new ArrayList<>();
    for (Verdict verdict : verdicts) {
      text.add(
          "%-28s %s  %,d checked%s%s"
              .formatted(
                  verdict.guarantee(),
                  verdict.passed() ? "held  " : "BROKEN",
                  verdict.checked(),
                  verdict.passed() ? "" : ", %,d broken".formatted(verdict.violations()),
                  verdict.note().isEmpty() ? "" : "; " + verdict.note()));
      for (Violation example : verdict.examples()) {
        text.add("  - " + example.description());
        example.lines().forEach(n -> text.add("      line " + n + ": " + lines.get(n)));
        example.stored().forEach(row -> text.add("      history: " + row));
      }
    }
    return text;
  }

  private static Map<Long, String> readLines(Path log, Set<Long> lineNumbers) {
    Map<Long, String> found = new TreeMap<>();
    if (!lineNumbers.isEmpty()) {
      EventCodec.read(
          log,
          (event, line) -> {
            if (lineNumbers.contains(line)) {
              found.put(line, EventCodec.toJson(event));
            }
          });
    }
    return found;
  }
}
