package io.kodama.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs Prometheus for a cluster, with the configuration and alerts of {@code deploy/prometheus} and
 * exporters for PostgreSQL, Redis and the host. Monitoring is enabled once its ports are
 * {@linkplain #plan allocated} in the cluster directory.
 */
public final class Monitoring {

  private static final int USUAL_PORT = 9090;
  private static final int MOST_BROKERS = 3;
  private static final String PORTS = "ports";
  private static final List<String> NAMES = List.of("prometheus", "machine", "database", "cache");

  private final Path folder;
  private final List<Integer> ports;

  private Monitoring(Path folder, List<Integer> ports) {
    this.folder = folder;
    this.ports = ports;
  }

  /** Allocates and stores the monitoring ports, unless they already exist. */
  public static void plan(Path clusterFolder) {
    Path folder = clusterFolder.resolve("monitoring");
    if (Files.exists(folder.resolve(PORTS))) {
      return;
    }
    int first = Part.accepts(USUAL_PORT) ? Programs.freePort() : USUAL_PORT;
    Stream<Integer> others =
        IntStream.range(1, NAMES.size() + MOST_BROKERS).mapToObj(i -> Programs.freePort());
    try {
      Files.createDirectories(folder);
      Files.write(
          folder.resolve(PORTS),
          Stream.concat(Stream.of(first), others).map(String::valueOf).toList());
    } catch (IOException e) {
      throw new LocalFailure("the ports of the monitoring cannot be written to " + folder, e);
    }
  }

  /** Loads a cluster's monitoring, or returns empty if it is not enabled. */
  static Optional<Monitoring> of(Path clusterFolder) {
    Path folder = clusterFolder.resolve("monitoring");
    if (!Files.exists(folder.resolve(PORTS))) {
      return Optional.empty();
    }
    try {
      List<Integer> ports =
          Files.readAllLines(folder.resolve(PORTS)).stream().map(Integer::valueOf).toList();
      return Optional.of(new Monitoring(folder, ports));
    } catch (IOException e) {
      throw new LocalFailure("the ports of the monitoring cannot be read from " + folder, e);
    }
  }

  /** Returns the Prometheus port of a RabbitMQ node. */
  int ofRabbit(int index) {
    return ports.get(NAMES.size() + index);
  }

  /**
   * Returns the monitoring processes, with Prometheus last.
   *
   * @param postgresUri the URI of a user that may read the database statistics
   */
  List<Part> parts(String postgresUri, int redisPort) {
    Map<String, String> redis =
        Map.of(
            "REDIS_ADDR",
            "redis://127.0.0.1:" + redisPort,
            "REDIS_USER",
            "monitor",
            "REDIS_PASSWORD",
            RedisServer.PASSWORD);
    return List.of(
        part(1, "prometheus-node-exporter", Map.of()),
        part(2, "prometheus-postgres-exporter", Map.of("DATA_SOURCE_NAME", postgresUri)),
        part(3, "prometheus-redis-exporter", redis),
        part(
            0,
            "prometheus",
            Map.of(),
            "--config.file=" + folder.resolve("prometheus.yml"),
            "--storage.tsdb.path=" + folder.resolve("data")));
  }

  private Part part(
      int index, String program, Map<String, String> environment, String... arguments) {
    String name = NAMES.get(index);
    int port = ports.get(index);
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--web.listen-address=127.0.0.1:" + port);
    return new Exporter(name, folder.resolve(name), port, program, all, environment);
  }

  /** Writes the Prometheus configuration. Prometheus reloads changed targets automatically. */
  void configure(ClusterPlan plan) {
    Map<String, List<Integer>> targets = new LinkedHashMap<>();
    targets.put("gateway", plan.gateways());
    targets.put("api", plan.apis());
    targets.put("worker", plan.workers());
    targets.put(
        "rabbitmq", IntStream.range(0, plan.rabbit().size()).mapToObj(this::ofRabbit).toList());
    targets.put("machine", List.of(ports.get(1)));
    targets.put("postgres", List.of(ports.get(2)));
    targets.put("redis", List.of(ports.get(3)));
    String text =
        targets.entrySet().stream()
            .map(
                job ->
                    "- labels: {job: %s}%n  targets: %s%n".formatted(job.getKey(), addresses(job)))
            .collect(Collectors.joining());
    try {
      Programs.resource("prometheus/prometheus.yml", folder);
      Programs.resource("prometheus/alerts.yml", folder);
      Files.writeString(folder.resolve("targets.yml"), text);
    } catch (IOException e) {
      throw new LocalFailure("the configuration of Prometheus cannot be written to " + folder, e);
    }
  }

  private static List<String> addresses(Map.Entry<String, List<Integer>> job) {
    return job.getValue().stream().map(port -> "\"127.0.0.1:" + port + "\"").toList();
  }
}
