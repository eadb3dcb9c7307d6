package io.kodama.bench;

import io.kodama.bench.scenario.ProgressReporter;
import java.io.Console;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Reports progress on standard error.
 *
 * <p>On a terminal, it overwrites one line without wrapping. Otherwise it prints the first line of
 * each kind and then throttles repeats. A line that ends with a line feed is always printed and
 * kept.
 */
final class TerminalProgress implements ProgressReporter {

  private static final long REPEAT_INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();
  private static final String CLEAR = "\r\033[K";
  private static final String NO_WRAP = "\033[?7l";
  private static final String WRAP = "\033[?7h";

  private final PrintStream out;
  private final boolean interactive;
  private String lastKind = "";
  private long lastPrintedNanos;

  TerminalProgress(PrintStream out, boolean interactive) {
    this.out = out;
    this.interactive = interactive;
  }

  /**
   * Returns a reporter for standard error, which may be a terminal even if standard output is not.
   */
  static TerminalProgress standardError() {
    boolean terminal;
    try {
      terminal = Files.readSymbolicLink(Path.of("/proc/self/fd/2")).startsWith("/dev/pts");
    } catch (IOException e) {
      terminal = Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    }
    return new TerminalProgress(System.err, terminal);
  }

  @Override
  public synchronized void report(String line) {
    String text = line.stripTrailing();
    boolean permanent = text.length() < line.length();
    if (interactive) {
      out.print(CLEAR + NO_WRAP + text + WRAP + (permanent ? "\n" : ""));
      out.flush();
    } else if (permanent || isDue(text)) {
      out.println(text);
    }
  }

  private boolean isDue(String text) {
    String kind = text.replaceAll("[-0-9.,]+", "");
    boolean due =
        !kind.equals(lastKind) || System.nanoTime() - lastPrintedNanos >= REPEAT_INTERVAL_NANOS;
    if (due) {
      lastKind = kind;
      lastPrintedNanos = System.nanoTime();
    }
    return due;
  }

  synchronized void clear() {
    if (interactive) {
      out.print(CLEAR);
      out.flush();
    }
  }
}
