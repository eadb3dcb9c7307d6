package io.kodama.app;

import java.time.Duration;
import java.util.function.Consumer;

/** Prints the progress of a long-running command. Not thread-safe. */
final class Progress {

  private static final Duration BETWEEN_LINES = Duration.ofSeconds(5);

  private final Consumer<String> lines;
  private long told = System.nanoTime();

  Progress(Consumer<String> lines) {
    this.lines = lines;
  }

  void say(String line) {
    lines.accept(line);
  }

  /** Returns true every few seconds, when a progress line should be printed. */
  boolean isDue() {
    boolean isTime = System.nanoTime() - told > BETWEEN_LINES.toNanos();
    if (isTime) {
      told = System.nanoTime();
    }
    return isTime;
  }
}
