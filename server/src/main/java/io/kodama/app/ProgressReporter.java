package io.kodama.app;

import java.time.Duration;
import java.util.function.Consumer;

/** Prints the progress of a long-running command. Not thread-safe. */
final class ProgressReporter {

  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(5);

  private final Consumer<String> lines;
  private long lastReportNanos = System.nanoTime();

  ProgressReporter(Consumer<String> lines) {
    this.lines = lines;
  }

  void report(String line) {
    lines.accept(line);
  }

  /** Returns true every few seconds, when a progress line should be printed. */
  boolean isDue() {
    boolean due = System.nanoTime() - lastReportNanos > REPORT_INTERVAL.toNanos();
    if (due) {
      lastReportNanos = System.nanoTime();
    }
    return due;
  }
}
