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
 * {@linkplain #allocatePorts allocated} in the cluster directory.
 */
public final class MonitoringStack {

  private static final int DEFAULT_PORT = 9090;
  private static final int MAX_BROKERS = 3;
  private static final String PORTS_FILE = "ports";
  private static final List<String> COMPONENT_NAMES =
      List.of("prometheus", "machine", "database", "cache");

  private final Path folder;
  private final List<Integer> ports;

  private MonitoringStack(Path folder, List<Integer> ports) {
    this.folder = folder;
    this.ports = ports;
  }

  /** Allocates and stores the monitoring ports, unless they already exist. */
  public static void allocatePorts(Path clusterFolder) {
    Path folder = clusterFolder.resolve("monitoring");
    if (Files.exists(folder.resolve(PORTS_FILE))) {
      return;
    }
    int first =
        ClusterComponent.isListening(DEFAULT_PORT) ? SystemPrograms.freePort() : DEFAULT_PORT;
    Stream<Integer> others =
        IntStream.range(1, COMPONENT_NAMES.size() + MAX_BROKERS)
            .mapToObj(i -> SystemPrograms.freePort());
    try {
      Files.createDirectories(folder);
      Files.write(
          folder.resolve(PORTS_FILE),
          Stream.concat(Stream.of(first), others).map(String::valueOf).toList());
    } catch (IOException e) {
      throw new LocalClusterException("Failed to write the monitoring ports to " + folder, e);
    }
  }

  /** Loads a cluster's monitoring, or returns empty if it is not enabled. */
  static Optional<MonitoringStack> load(Path clusterFolder) {
    Path folder = clusterFolder.resolve("monitoring");
    if (!Files.exists(folder.resolve(PORTS_FILE))) {
      return Optional.empty();
    }
    try {
      List<Integer> ports =
          Files.readAllLines(folder.resolve(PORTS_FILE)).stream().map(Integer::valueOf).toList();
      return Optional.of(new MonitoringStack(folder, ports));
    } catch (IOException e) {
      throw new LocalClusterException("Failed to read the monitoring ports from " + folder, e);
    }
  }

  /** Returns the Prometheus port of a RabbitMQ node. */
  int rabbitMetricsPort(int index) {
    return ports.get(COMPONENT_NAMES.size() + index);
  }

  /**
   * Returns the monitoring processes, with Prometheus last.
   *
   * @param postgresUri the URI of a user that may read the database statistics
   */
  List<ClusterComponent> components(String postgresUri, int redisPort) {
    Map<String, String> redis =
        Map.of(
            "REDIS_ADDR",
            "redis://127.0.0.1:" + redisPort,
            "REDIS_USER",
            "monitor",
            "REDIS_PASSWORD",
            RedisServer.PASSWORD);
    return List.of(
        component(1, "prometheus-node-exporter", Map.of()),
        component(2, "prometheus-postgres-exporter", Map.of("DATA_SOURCE_NAME", postgresUri)),
        component(3, "prometheus-redis-exporter", redis),
        component(
            0,
            "prometheus",
            Map.of(),
            "--config.file=" + folder.resolve("prometheus.yml"),
            "--web.external-url=http://127.0.0.1:" + ports.getFirst(),
            "--web.user-assets=" + folder.resolve("runbooks"),
            "--storage.tsdb.path=" + folder.resolve("data")));
  }

  private ClusterComponent component(
      int index, String program, Map<String, String> environment, String... arguments) {
    String name = COMPONENT_NAMES.get(index);
    int port = ports.get(index);
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--web.listen-address=127.0.0.1:" + port);
    return new MonitoringProcess(name, folder.resolve(name), port, program, all, environment);
  }

  /** Writes the Prometheus configuration. Prometheus reloads changed targets automatically. */
  void configure(ClusterPlan plan) {
    Map<String, List<Integer>> targets = new LinkedHashMap<>();
    targets.put("gateway", plan.gateways());
    targets.put("api", plan.apis());
    targets.put("worker", plan.workers());
    targets.put(
        "rabbitmq",
        IntStream.range(0, plan.rabbit().size()).mapToObj(this::rabbitMetricsPort).toList());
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
      SystemPrograms.extractResource("prometheus/prometheus.yml", folder);
      SystemPrograms.extractResource("prometheus/alerts.yml", folder);
      SystemPrograms.extractResource(
          "prometheus/runbooks/alerts.html", Files.createDirectories(folder.resolve("runbooks")));
      Files.writeString(folder.resolve("targets.yml"), text);
    } catch (IOException e) {
      throw new LocalClusterException(
          "Failed to write the Prometheus configuration to " + folder, e);
    }
  }

  private static List<String> addresses(Map.Entry<String, List<Integer>> job) {
    return job.getValue().stream().map(port -> "\"127.0.0.1:" + port + "\"").toList();
  }
}
