package io.kodama.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A step of a test run, as recorded by {@code scripts/testing/queue.sh}.
 *
 * @param cpuSeconds includes child processes, except those that outlive their parent
 * @param cpuBudgetSeconds 0 if the step has no budget
 */
record Step(String name, int status, int seconds, int cpuSeconds, int cpuBudgetSeconds, Path log) {

  /** The first line of an error message of each tool, most specific first. */
  private static final List<Pattern> ERRORS =
      List.of(
          Pattern.compile("^The package check failed"),
          Pattern.compile("^\\[(ERROR|WARNING)] \\S+\\.java:"), // javac
          Pattern.compile("^\\[ERROR] (Crashed tests|Failed to execute goal)"),
          Pattern.compile("^\\[ERROR] \\S"),
          Pattern.compile("^In \\S+ line \\d+:"), // ShellCheck
          Pattern.compile("^\\S+\\.(yml|py):\\d+:"), // actionlint, Ruff
          Pattern.compile("error TS\\d+|^\\S+ (lint/|assist/|format |parse )"), // tsc, Biome
          Pattern.compile("^\\w*Error:"));

  private static final int CAUSE_LINES = 3;

  static List<Step> readAll(Path logs) throws IOException {
    return Files.readAllLines(logs.resolve("steps.txt")).stream()
        .map(line -> line.split(" ", -1))
        .map(
            fields ->
                new Step(
                    fields[0],
                    Integer.parseInt(fields[1]),
                    Integer.parseInt(fields[2]),
                    Integer.parseInt(fields[3]) + Integer.parseInt(fields[4]),
                    Integer.parseInt(fields[5]),
                    logs.resolve(fields[0] + ".log")))
        .toList();
  }

  /** Returns the first error in the log, or the log's end if it has no known error message. */
  String cause() throws IOException {
    List<String> lines =
        new String(Files.readAllBytes(log), UTF_8).lines().filter(line -> !line.isBlank()).toList();
    int start =
        ERRORS.stream()
            .flatMap(error -> lines.stream().filter(error.asPredicate()))
            .findFirst()
            .map(lines::indexOf)
            .orElse(Math.max(0, lines.size() - CAUSE_LINES));
    return lines.isEmpty()
        ? "exit status " + status
        : String.join(" ", lines.subList(start, Math.min(lines.size(), start + CAUSE_LINES)));
  }

  String formatTimes() {
    int excess = cpuBudgetSeconds == 0 ? 0 : cpuSeconds - cpuBudgetSeconds;
    return String.format(Locale.ROOT, "%7d s %6d s CPU  %s", seconds, cpuSeconds, name)
        + (excess > 0 ? " (" + excess + " s over its CPU budget)" : "");
  }
}
