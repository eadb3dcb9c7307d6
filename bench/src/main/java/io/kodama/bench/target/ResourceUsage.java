package io.kodama.bench.target;

import io.kodama.local.ClusterComponent;
import io.kodama.local.KodamaProcess;
import java.time.Duration;
import java.util.List;

/**
 * The cumulative CPU time and the current memory of a server's processes. Unlike {@link
 * CpuSnapshot}, it separates an embedded server from its database.
 *
 * @param server the Kodama processes
 * @param other the other components of a cluster: RabbitMQ, Redis, Nginx and Cassandra
 * @param jitCpu the part of the Kodama processes' CPU time that JIT compilation took
 * @param generatorCpu the CPU time of this process
 */
public record ResourceUsage(
    Usage server, Usage postgres, Usage other, Duration jitCpu, Duration generatorCpu) {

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
    Duration jit = Duration.ZERO;
    for (ClusterComponent component : components) {
      for (ProcessHandle process : ProcessCpu.processes(component)) {
        Usage usage = new Usage(ProcessCpu.total(process), pssBytes(process));
        if (process.info().command().orElse("").endsWith("/postgres")) {
          postgres = postgres.plus(usage);
        } else if (component instanceof KodamaProcess) {
          server = server.plus(usage);
          jit = jit.plus(ProcessCpu.jit(process));
        } else {
          other = other.plus(usage);
        }
      }
    }
    return new ResourceUsage(server, postgres, other, jit, ProcessCpu.own(ProcessHandle.current()));
  }

  /** Returns the proportional set size of one process. */
  public static long pssBytes(ProcessHandle process) {
    return ProcessCpu.lines(ProcessCpu.directory(process.pid()).resolve("smaps_rollup"))
        .filter(line -> line.startsWith("Pss:"))
        .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
        .sum();
  }
}
