package io.kodama.verify.check;

import io.kodama.verify.history.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Counts the cases checked for one guarantee, and keeps the violations with the shortest evidence.
 */
final class Findings {

  private static final int EXAMPLES = 5;

  private final String promise;
  private final List<Violation> examples = new ArrayList<>();
  private long checked;
  private long broken;

  Findings(String promise) {
    this.promise = promise;
  }

  void checked() {
    checked++;
  }

  void broken(String sentence, List<Long> lines, List<Row> stored) {
    broken++;
    Violation violation = new Violation(sentence, lines, stored);
    if (examples.size() < EXAMPLES || violation.length() < examples.getLast().length()) {
      examples.add(violation);
      examples.sort(Comparator.comparingInt(Violation::length));
      if (examples.size() > EXAMPLES) {
        examples.removeLast();
      }
    }
  }

  void broken(String sentence, Long... lines) {
    broken(sentence, List.of(lines), List.of());
  }

  Verdict verdict() {
    return verdict("");
  }

  Verdict verdict(String note) {
    return new Verdict(promise, checked, broken, List.copyOf(examples), note);
  }
}
