package io.kodama.app;

import java.time.Duration;
import java.util.function.Consumer;

/** What a command that takes long says meanwhile. For one thread. */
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

  /** True every few seconds: time to say how far it has come. */
  boolean isDue() {
    boolean isTime = System.nanoTime() - told > BETWEEN_LINES.toNanos();
    if (isTime) {
      told = System.nanoTime();
    }
    return isTime;
  }
}
