package io.kodama.verify.check;

import io.kodama.verify.history.Row;
import java.util.List;

/**
 * One violation of a guarantee.
 *
 * @param lines the log lines that prove it, ascending
 * @param stored the history rows that prove it
 */
public record Violation(String sentence, List<Long> lines, List<Row> stored) {

  public Violation {
    lines = lines.stream().filter(line -> line > 0).sorted().distinct().toList();
    stored = List.copyOf(stored);
  }

  int length() {
    return lines.size() + stored.size();
  }
}
