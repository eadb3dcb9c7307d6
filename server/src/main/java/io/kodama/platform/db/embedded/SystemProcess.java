package io.kodama.platform.db.embedded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A process on this machine, regardless of its owner and of whether it can be inspected. Uses
 * {@code /proc} where available, because only that identifies zombie processes (proc_pid_stat(5)).
 */
record SystemProcess(ProcessHandle handle) {

  /** A process's working directory relative to a given directory. */
  enum Location {
    HERE,
    ELSEWHERE,
    /** The process belongs to another user. */
    UNKNOWN
  }

  static Optional<SystemProcess> of(long pid) {
    return ProcessHandle.of(pid).map(SystemProcess::new);
  }

  /** Returns the visible processes that may be running a program. */
  static Stream<SystemProcess> all(String program) {
    return ProcessHandle.allProcesses()
        .map(SystemProcess::new)
        .filter(process -> process.mayRun(program));
  }

  /** Returns the visible processes that have this argument before their last one. */
  static Stream<SystemProcess> withArgument(String argument) {
    return ProcessHandle.allProcesses()
        .filter(process -> process.info().commandLine().orElse("").contains(" " + argument + " "))
        .map(SystemProcess::new);
  }

  long pid() {
    return handle.pid();
  }

  /** Returns false for an exited process, including a zombie. */
  boolean isRunning() {
    if (!handle.isAlive()) {
      return false;
    }
    String stat = read("stat");
    // The state follows the command name, which may contain any character.
    String state = stat.substring(stat.lastIndexOf(')') + 1).strip();
    return !state.startsWith("Z") && !state.startsWith("X");
  }

  /**
   * Returns whether the process runs a program with this name, or true if that cannot be
   * determined.
   */
  boolean mayRun(String program) {
    String name = read("comm").strip();
    return name.isEmpty()
        ? handle.info().command().map(path -> path.endsWith("/" + program)).orElse(true)
        : name.equals(program);
  }

  /**
   * Compares the working directory with a directory. PostgreSQL runs in its data directory,
   * regardless of the path that it was given.
   */
  Location locationRelativeTo(Path folder) {
    Path working = proc("cwd");
    try {
      if (Files.exists(working)) {
        return Files.isSameFile(working, folder) ? Location.HERE : Location.ELSEWHERE;
      }
    } catch (IOException e) {
      return Location.UNKNOWN;
    }
    return handle.info().commandLine().filter(line -> line.contains(folder + " ")).isPresent()
        ? Location.HERE
        : Location.UNKNOWN;
  }

  private Path proc(String name) {
    return Path.of("/proc", String.valueOf(pid()), name);
  }

  private String read(String name) {
    try {
      return Files.readString(proc(name));
    } catch (IOException e) {
      return ""; // there is no /proc, or the process has just exited
    }
  }
}
