package io.kodama.platform.db.embedded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A process of this machine, whoever's it is and whether we may look into it or not. What {@code
 * /proc} tells is used where there is one: it alone knows that a process has ended whose parent has
 * not collected it yet (proc_pid_stat(5)).
 */
record SystemProcess(ProcessHandle handle) {

  /** Where a process works. */
  enum Place {
    HERE,
    ELSEWHERE,
    /** Another user's. */
    UNKNOWN
  }

  static Optional<SystemProcess> of(long pid) {
    return ProcessHandle.of(pid).map(SystemProcess::new);
  }

  /** Those of a program that can be seen. */
  static Stream<SystemProcess> all(String program) {
    return ProcessHandle.allProcesses()
        .map(SystemProcess::new)
        .filter(process -> process.mayBe(program));
  }

  long pid() {
    return handle.pid();
  }

  /** False also for a zombie. */
  boolean isRunning() {
    if (!handle.isAlive()) {
      return false;
    }
    String stat = read("stat");
    // After the name, which may hold anything.
    String state = stat.substring(stat.lastIndexOf(')') + 1).strip();
    return !state.startsWith("Z") && !state.startsWith("X");
  }

  /** Whether it runs a program of that name; true when that cannot be known. */
  boolean mayBe(String program) {
    String name = read("comm").strip();
    return name.isEmpty()
        ? handle.info().command().map(path -> path.endsWith("/" + program)).orElse(true)
        : name.equals(program);
  }

  /** PostgreSQL works in its data folder, whatever name of it was given to it. */
  Place worksIn(Path folder) {
    Path working = proc("cwd");
    try {
      if (Files.exists(working)) {
        return Files.isSameFile(working, folder) ? Place.HERE : Place.ELSEWHERE;
      }
    } catch (IOException e) {
      return Place.UNKNOWN;
    }
    return handle.info().commandLine().filter(line -> line.contains(folder + " ")).isPresent()
        ? Place.HERE
        : Place.UNKNOWN;
  }

  private Path proc(String name) {
    return Path.of("/proc", String.valueOf(pid()), name);
  }

  private String read(String name) {
    try {
      return Files.readString(proc(name));
    } catch (IOException e) {
      return ""; // there is no /proc, or it has ended just now
    }
  }
}
