package io.kodama.bench.target;

import io.kodama.local.ClusterComponent;
import io.kodama.local.ServerProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Reads the cumulative CPU time of processes and threads. Details are available only on Linux. */
public final class ProcessCpu {

  /** The unit of times in {@code /proc/PID/stat}. */
  private static final Duration CLOCK_TICK = Duration.ofMillis(10);

  /** The index of {@code utime} after the command name. {@code stime} follows it. */
  private static final int OWN_TIME_FIELD = 11;

  /** The index of {@code cutime} after the command name. {@code cstime} follows it. */
  private static final int CHILD_TIME_FIELD = 13;

  private ProcessCpu() {}

  /** Keeps idle compiler threads alive, because the time of an exited thread cannot be read. */
  public static ServerProgram withPermanentCompilerThreads(ServerProgram program) {
    return program.withOptions(List.of("-XX:-UseDynamicNumberOfCompilerThreads"));
  }

  /** Returns a component's process and its descendants. */
  public static List<ProcessHandle> processes(ClusterComponent component) {
    return withDescendants(component.pid().flatMap(ProcessHandle::of).stream().toList());
  }

  /** Returns processes and their descendants, each once. */
  public static List<ProcessHandle> withDescendants(List<ProcessHandle> processes) {
    return processes.stream()
        .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
        .distinct()
        .toList();
  }

  /** Returns the time of a process without its children. */
  public static Duration own(ProcessHandle process) {
    return process.info().totalCpuDuration().orElse(Duration.ZERO);
  }

  /** Returns the time of a process and of its exited children, such as autovacuum workers. */
  public static Duration total(ProcessHandle process) {
    return own(process).plus(time(directory(process.pid()), CHILD_TIME_FIELD));
  }

  /** Returns the time of a JVM's JIT compiler threads. */
  public static Duration jit(ProcessHandle process) {
    return threads(process.pid()).stream()
        .filter(ProcessCpu::isCompiler)
        .map(thread -> time(thread, OWN_TIME_FIELD))
        .reduce(Duration.ZERO, Duration::plus);
  }

  /** Returns the IDs of all threads of a process except those of the JIT compiler. */
  public static List<String> threadsWithoutJit(long pid) {
    return threads(pid).stream()
        .filter(thread -> !isCompiler(thread))
        .map(thread -> String.valueOf(thread.getFileName()))
        .toList();
  }

  private static boolean isCompiler(Path thread) {
    return lines(thread.resolve("comm")).anyMatch(name -> name.startsWith(" CompilerThre", 2));
  }

  private static List<Path> threads(long pid) {
    try (Stream<Path> threads = Files.list(directory(pid).resolve("task"))) {
      return threads.toList();
    } catch (IOException | UncheckedIOException e) {
      return List.of();
    }
  }

  private static Duration time(Path directory, int field) {
    return CLOCK_TICK.multipliedBy(
        lines(directory.resolve("stat"))
            .map(line -> line.substring(line.lastIndexOf(')') + 2))
            .flatMap(fields -> Stream.of(fields.split(" ")).skip(field).limit(2))
            .mapToLong(Long::parseLong)
            .sum());
  }

  static Path directory(long pid) {
    return Path.of("/proc", String.valueOf(pid));
  }

  /** Returns no lines if the process has exited or the system has no {@code /proc}. */
  static Stream<String> lines(Path file) {
    try {
      return Files.readAllLines(file).stream();
    } catch (IOException e) {
      return Stream.empty();
    }
  }
}
