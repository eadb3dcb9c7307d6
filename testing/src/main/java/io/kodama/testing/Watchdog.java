package io.kodama.testing;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Ends a test run whose logs have stopped growing, and reports where it hung. Unlike a JUnit
 * timeout, this also covers uninterruptible waits, fixtures, Maven and Vitest. Depends on the JDK
 * only.
 */
public final class Watchdog {

  /** Several times the duration of the slowest test class, which logs only its start and end. */
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(15);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);
  private static final int LOG_LINES = 5;
  private static final int STACK_LINES = 30;

  private final ProcessHandle run;
  private final Path logs;
  private long logBytes = -1;
  private Duration idleTime = Duration.ZERO;

  Watchdog(ProcessHandle run, Path logs) {
    this.run = run;
    this.logs = logs;
  }

  /** Takes the process ID of the test run and the folder of its logs. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    ProcessHandle run = ProcessHandle.of(Long.parseLong(arguments[0])).orElseThrow();
    Watchdog watchdog = new Watchdog(run, Path.of(arguments[1]));
    while (run.isAlive()) {
      if (watchdog.isHungAfter(POLL_INTERVAL)) {
        watchdog.reportAndKill(System.out);
        return;
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /**
   * @param elapsed the time since the previous call
   */
  boolean isHungAfter(Duration elapsed) throws IOException {
    long bytes = logFiles().stream().mapToLong(File::length).sum();
    idleTime = bytes == logBytes ? idleTime.plus(elapsed) : Duration.ZERO;
    logBytes = bytes;
    return idleTime.compareTo(IDLE_TIMEOUT) >= 0;
  }

  /** Saves a thread dump of each JVM in the log folder, then kills the run and its descendants. */
  void reportAndKill(PrintStream out) throws IOException, InterruptedException {
    List<ProcessHandle> processes =
        run.descendants().filter(process -> !process.equals(ProcessHandle.current())).toList();
    try {
      for (ProcessHandle process : processes) {
        out.printf("%n%d %.200s%n", process.pid(), process.info().commandLine().orElse(""));
        if (process.info().command().orElse("").endsWith("/java")) {
          printMainThread(process, out);
        }
      }
      out.printf("%nFAILED   no test has logged for %d minutes%n", IDLE_TIMEOUT.toMinutes());
      for (File log : logFiles()) {
        if (!Files.exists(logs.resolve(log.getName().replace(".log", ".step/passed")))) {
          List<String> lines = read(log.toPath()).lines().toList();
          out.println("\nEnd of " + log + ":");
          lines.stream().skip(Math.max(0, lines.size() - LOG_LINES)).forEach(out::println);
        }
      }
    } finally {
      run.destroyForcibly();
      processes.forEach(ProcessHandle::destroyForcibly);
    }
  }

  private void printMainThread(ProcessHandle jvm, PrintStream out)
      throws IOException, InterruptedException {
    Path dump = logs.resolve("threads-" + jvm.pid() + ".txt");
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    Process command =
        new ProcessBuilder(jcmd, String.valueOf(jvm.pid()), "Thread.print")
            .redirectErrorStream(true)
            .redirectOutput(dump.toFile())
            .start();
    if (!command.waitFor(1, TimeUnit.MINUTES)) {
      command.destroyForcibly();
    }
    read(dump)
        .lines()
        .dropWhile(line -> !line.startsWith("\"main\""))
        .takeWhile(line -> !line.isBlank())
        .limit(STACK_LINES)
        .forEach(out::println);
    out.println("All threads: " + dump);
  }

  private List<File> logFiles() throws IOException {
    try (Stream<Path> files = Files.list(logs)) {
      return files.map(Path::toFile).filter(file -> file.getName().endsWith(".log")).toList();
    }
  }

  /** Unlike {@link Files#readString}, accepts malformed UTF-8. */
  private static String read(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }
}
