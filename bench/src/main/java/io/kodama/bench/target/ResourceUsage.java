package io.kodama.bench.target;

import io.kodama.local.ClusterComponent;
import io.kodama.local.KodamaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The cumulative CPU time and the current memory of a server's processes. Unlike {@link
 * CpuSnapshot}, it separates an embedded server from its database.
 *
 * @param server the Kodama processes
 * @param other the other components of a cluster: RabbitMQ, Redis, Nginx and Cassandra
 * @param generatorCpu the CPU time of this process
 */
public record ResourceUsage(Usage server, Usage postgres, Usage other, Duration generatorCpu) {

  /** The unit of times in {@code /proc/PID/stat}. */
  private static final Duration CLOCK_TICK = Duration.ofMillis(10);

  /** The index of {@code cutime} after the command name. {@code cstime} follows it. */
  private static final int CHILD_TIME_FIELD = 13;

  /**
   * The usage of a group of processes.
   *
   * @param cpu on Linux, includes child processes that have exited, such as autovacuum workers
   * @param pssBytes the proportional set size, which counts shared pages once; 0 except on Linux
   */
  public record Usage(Duration cpu, long pssBytes) {
    private static final Usage NONE = new Usage(Duration.ZERO, 0);

    public Usage plus(Usage other) {
      return new Usage(cpu.plus(other.cpu), pssBytes + other.pssBytes);
    }
  }

  static ResourceUsage capture(List<ClusterComponent> components) {
    Usage server = Usage.NONE;
    Usage postgres = Usage.NONE;
    Usage other = Usage.NONE;
    for (ClusterComponent component : components) {
      for (ProcessHandle process : processes(component)) {
        Usage usage = new Usage(cpu(process).plus(exitedChildrenCpu(process)), pssBytes(process));
        if (process.info().command().orElse("").endsWith("/postgres")) {
          postgres = postgres.plus(usage);
        } else if (component instanceof KodamaProcess) {
          server = server.plus(usage);
        } else {
          other = other.plus(usage);
        }
      }
    }
    return new ResourceUsage(server, postgres, other, cpu(ProcessHandle.current()));
  }

  private static List<ProcessHandle> processes(ClusterComponent component) {
    return component.pid().flatMap(ProcessHandle::of).stream()
        .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
        .toList();
  }

  private static Duration cpu(ProcessHandle process) {
    return process.info().totalCpuDuration().orElse(Duration.ZERO);
  }

  private static Duration exitedChildrenCpu(ProcessHandle process) {
    return CLOCK_TICK.multipliedBy(
        procFile(process, "stat")
            .map(line -> line.substring(line.lastIndexOf(')') + 2))
            .flatMap(fields -> Stream.of(fields.split(" ")).skip(CHILD_TIME_FIELD).limit(2))
            .mapToLong(Long::parseLong)
            .sum());
  }

  private static long pssBytes(ProcessHandle process) {
    return procFile(process, "smaps_rollup")
        .filter(line -> line.startsWith("Pss:"))
        .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
        .sum();
  }

  /** Returns no lines if the process has exited or the system has no {@code /proc}. */
  private static Stream<String> procFile(ProcessHandle process, String name) {
    try {
      return Files.readAllLines(Path.of("/proc", String.valueOf(process.pid()), name)).stream();
    } catch (IOException e) {
      return Stream.empty();
    }
  }
}
