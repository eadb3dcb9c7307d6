package io.kodama.bench.target;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The cumulative CPU time of the load generator and of each kind of server component, including
 * child processes. The difference between two snapshots, divided by the elapsed time, gives the
 * cores used.
 *
 * @param server CPU time by kind (gateway, worker, rabbit, postgres and so on); empty if the
 *     server's processes are not visible
 */
public record CpuSnapshot(long nanos, Duration generator, Map<String, Duration> server) {

  public CpuSnapshot {
    server = Map.copyOf(server);
  }

  /**
   * Takes a snapshot.
   *
   * @param serverPids the server's process IDs by kind
   */
  public static CpuSnapshot capture(List<Long> generatorPids, Map<String, List<Long>> serverPids) {
    Stream<ProcessHandle> generators =
        Stream.concat(Stream.of(ProcessHandle.current()), running(generatorPids));
    Map<String, Duration> servers = new TreeMap<>();
    serverPids.forEach((kind, pids) -> servers.put(kind, totalCpuTime(withDescendants(pids))));
    return new CpuSnapshot(System.nanoTime(), totalCpuTime(generators), servers);
  }

  private static Stream<ProcessHandle> withDescendants(List<Long> pids) {
    return running(pids)
        .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()));
  }

  private static Stream<ProcessHandle> running(List<Long> pids) {
    return pids.stream().flatMap(pid -> ProcessHandle.of(pid).stream());
  }

  private static Duration totalCpuTime(Stream<ProcessHandle> processes) {
    return processes
        .flatMap(process -> process.info().totalCpuDuration().stream())
        .reduce(Duration.ZERO, Duration::plus);
  }

  /** Returns the average cores used by the load generator since an earlier snapshot. */
  public double generatorCores(CpuSnapshot since) {
    return cores(since, generator.minus(since.generator));
  }

  /** Returns the average cores used by the server since an earlier snapshot. */
  public double serverCores(CpuSnapshot since) {
    return serverCoresByKind(since).values().stream().mapToDouble(Double::doubleValue).sum();
  }

  /** Returns the average cores used by each kind of server component since an earlier snapshot. */
  public Map<String, Double> serverCoresByKind(CpuSnapshot since) {
    Map<String, Double> cores = new TreeMap<>();
    server.forEach(
        (kind, now) -> {
          Duration before = since.server.getOrDefault(kind, Duration.ZERO);
          cores.put(kind, cores(since, now.minus(before)));
        });
    return cores;
  }

  private double cores(CpuSnapshot since, Duration used) {
    return (double) used.toNanos() / Math.max(1, nanos - since.nanos);
  }
}
