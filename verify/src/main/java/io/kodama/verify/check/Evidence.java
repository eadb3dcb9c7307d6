package io.kodama.verify.check;

import io.kodama.verify.history.Lines;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Formats verdicts as text, with the log lines that prove each violation. */
public final class Evidence {

  private Evidence() {}

  /**
   * Returns one line per guarantee, followed by the shortest examples of each violated one.
   *
   * @param log the event log, which is read only if there is a violation
   */
  public static List<String> text(List<Verdict> verdicts, Path log) {
    Set<Long> wanted = new TreeSet<>();
    for (Verdict verdict : verdicts) {
      verdict.examples().forEach(example -> wanted.addAll(example.lines()));
    }
    Map<Long, String> lines = lines(log, wanted);
    List<String> text = new ArrayList<>();
    for (Verdict verdict : verdicts) {
      text.add(
          "%-28s %s  %,d checked%s%s"
              .formatted(
                  verdict.promise(),
                  verdict.held() ? "held  " : "BROKEN",
                  verdict.checked(),
                  verdict.held() ? "" : ", %,d broken".formatted(verdict.broken()),
                  verdict.note().isEmpty() ? "" : "; " + verdict.note()));
      for (Violation example : verdict.examples()) {
        text.add("  - " + example.sentence());
        example.lines().forEach(n -> text.add("      line " + n + ": " + lines.get(n)));
        example.stored().forEach(row -> text.add("      history: " + row));
      }
    }
    return text;
  }

  private static Map<Long, String> lines(Path log, Set<Long> wanted) {
    Map<Long, String> found = new TreeMap<>();
    if (!wanted.isEmpty()) {
      Lines.read(
          log,
          (event, line) -> {
            if (wanted.contains(line)) {
              found.put(line, Lines.text(event));
            }
          });
    }
    return found;
  }
}
