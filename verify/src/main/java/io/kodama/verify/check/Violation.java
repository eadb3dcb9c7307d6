package io.kodama.verify.check;

import io.kodama.verify.history.MessageRow;
import java.util.List;

/**
 * One violation of a guarantee.
 *
 * @param lines the log lines that prove it, ascending
 * @param stored the history rows that prove it
 */
public record Violation(String description, List<Long> lines, List<MessageRow> stored) {

  public Violation {
    lines = lines.stream().filter(line -> line > 0).sorted().distinct().toList();
    stored = List.copyOf(stored);
  }

  int length() {
    return lines.size() + stored.size();
  }
}
