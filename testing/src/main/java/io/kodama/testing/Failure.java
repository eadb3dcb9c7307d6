package io.kodama.testing;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A failed test or step.
 *
 * @param trace the error message, with a stack trace if there is one
 */
record Failure(String suite, String name, String trace) {

  /** Leaves room for the totals in the last 40 lines of a run. */
  private static final int MAX_LIST_LINES = 30;

  private static final int MAX_DETAIL_LINES = 60;
  private static final int MAX_TEXT_LENGTH = 300;
  private static final Pattern FRAME = Pattern.compile("\\s*(at |❯ )");
  private static final Pattern FOREIGN_FRAME = Pattern.compile("\\tat (?!io\\.kodama\\.)");

  /** Playwright's list of a failure's files. Its trace contains them all. */
  private static final Pattern ATTACHMENT =
      Pattern.compile("\\s*(attachment #.*|Error Context: .*|Usage:|─+|\\S+\\.(png|zip))");

  /**
   * Returns one line for each failure, with its cause. If there are too many, each suite gets one
   * line. If there are still too many, the last line lists the remaining suites.
   */
  static List<String> list(List<Failure> failures) {
    if (failures.size() <= MAX_LIST_LINES) {
      return failures.stream().map(failure -> failure.line(0)).toList();
    }
    List<String> lines = new ArrayList<>();
    for (List<Failure> ofSuite :
        failures.stream()
            .collect(groupingBy(Failure::suite, LinkedHashMap::new, toList()))
            .values()) {
      String line = ofSuite.getFirst().line(ofSuite.size() - 1);
      lines.add(lines.size() < MAX_LIST_LINES ? line : lines.removeLast() + " | " + line);
    }
    return lines;
  }

  /** Returns the name and the trace, without attachments and the stack frames of Java libraries. */
  String detail() {
    return trace
        .lines()
        .filter(line -> !line.isBlank() && !FOREIGN_FRAME.matcher(line).lookingAt())
        .filter(ATTACHMENT.asMatchPredicate().negate())
        .limit(MAX_DETAIL_LINES)
        .map(line -> "\n      " + truncate(line))
        .collect(joining("", suite + " " + name, ""));
  }

  private String line(int others) {
    String message =
        trace.lines().takeWhile(line -> !FRAME.matcher(line).lookingAt()).collect(joining(" "));
    Stream<String> rootCause =
        trace
            .lines()
            .filter(line -> line.startsWith("Caused by:"))
            .reduce((_, last) -> last)
            .stream();
    String title = suite + " " + name + (others == 0 ? ":" : " and " + others + " more:");
    return Stream.concat(Stream.of(title, message), rootCause)
        .map(text -> truncate(text.strip().replaceAll("\\s+", " ")))
        .collect(joining(" "));
  }

  private static String truncate(String text) {
    return text.substring(0, Math.min(text.length(), MAX_TEXT_LENGTH));
  }
}
