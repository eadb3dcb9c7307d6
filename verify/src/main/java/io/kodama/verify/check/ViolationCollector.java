package io.kodama.verify.check;

import io.kodama.verify.history.MessageRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Counts the cases checked for one guarantee, and keeps the violations with the shortest evidence.
 */
final class ViolationCollector {

  private static final int MAX_EXAMPLES = 5;

  private final String guarantee;
  private final List<Violation> examples = new ArrayList<>();
  private long checked;
  private long violations;

  ViolationCollector(String guarantee) {
    this.guarantee = guarantee;
  }

  void countCase() {
    checked++;
  }

  void addViolation(String description, List<Long> lines, List<MessageRow> stored) {
    violations++;
    Violation violation = new Violation(description, lines, stored);
    if (examples.size() < MAX_EXAMPLES || violation.length() < examples.getLast().length()) {
      examples.add(violation);
      examples.sort(Comparator.comparingInt(Violation::length));
      if (examples.size() > MAX_EXAMPLES) {
        examples.removeLast();
      }
    }
  }

  void addViolation(String description, Long... lines) {
    addViolation(description, List.of(lines), List.of());
  }

  Verdict verdict() {
    return verdict("");
  }

  Verdict verdict(String note) {
    return new Verdict(guarantee, checked, violations, List.copyOf(examples), note);
  }
}
