package io.kodama.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs child processes, and terminates a running one if this process is terminated. */
public final class Subprocess {

  private static final int LOG_TAIL_LINES = 10;

  private Subprocess() {}

  /** Runs a program with its output written to a log file, and returns its exit status. */
  public static int run(ProcessBuilder program, Path log) {
    Process process = start(program.redirectErrorStream(true).redirectOutput(log.toFile()));
    Thread hook =
        new Thread(
            () -> {
              process.destroy();
              process.onExit().join(); // a load generator first stops its server
            });
    Runtime.getRuntime().addShutdownHook(hook);
    int status = process.onExit().join().exitValue();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException _) {
      throw new LocalClusterException("Interrupted.");
    }
    return status;
  }

  /** Returns the standard output of a short command, or an empty string if it fails. */
  static String output(ProcessBuilder program) throws IOException {
    Process process = start(program.redirectError(ProcessBuilder.Redirect.DISCARD));
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return process.onExit().join().exitValue() == 0 ? output.strip() : "";
  }

  /** Returns the path and the last lines of a log, without stack frames, for an error message. */
  public static String describeLog(Path log) throws IOException {
    List<String> lines =
        new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
            .lines()
            .filter(line -> !line.isBlank() && !line.startsWith("\t"))
            .toList();
    List<String> tail = lines.subList(Math.max(0, lines.size() - LOG_TAIL_LINES), lines.size());
    return "End of " + log + ":\n  " + String.join("\n  ", tail);
  }

  private static Process start(ProcessBuilder program) {
    try {
      return program.start();
    } catch (IOException e) {
      throw new LocalClusterException(
          "Failed to start %s. Check that it is installed and on the PATH. %s"
              .formatted(program.command().getFirst(), e.getMessage()));
    }
  }
}
