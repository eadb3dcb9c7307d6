package io.kodama.local;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The components and ports of a cluster. The plan is created on the first start and stored in the
 * cluster directory, so that later commands find the same cluster.
 *
 * @param s3 the port of the file store
 * @param settings additional server settings, by key
 * @param spares the standby services; none by default
 * @param cassandra the Cassandra nodes; empty if PostgreSQL stores the messages
 */
record ClusterPlan(
    int apiPort,
    int uiPort,
    List<Integer> gateways,
    List<Integer> workers,
    List<Integer> apis,
    int redis,
    int postgres,
    int epmd,
    int s3,
    List<RabbitNode.Ports> rabbit,
    Map<String, String> settings,
    StandbyPorts spares,
    List<CassandraNode.Ports> cassandra) {

  /**
   * The default API port. The API and the web app use well-known ports; all others avoid standard
   * ports.
   */
  static final int DEFAULT_PORT_BASE = 8080;

  /** This setting cannot change after the cluster is created. */
  static final String PARTITIONS_SETTING = "ingest.partitions";

  /** Offset of the S3 port, after all other service ports except RabbitMQ's. */
  private static final int S3_PORT_OFFSET = 8;

  private static final int DEFAULT_UI_PORT = 3000;
  private static final int DEFAULT_INNER_BASE = 18080;
  private static final ObjectMapper JSON = new ObjectMapper();

  ClusterPlan {
    // Plans written by earlier versions lack these fields.
    cassandra = Objects.requireNonNullElse(cassandra, List.of());
    spares = Objects.requireNonNullElse(spares, StandbyPorts.NONE);
    s3 = s3 == 0 ? postgres + S3_PORT_OFFSET : s3;
  }

  /**
   * The additional ports of a highly available cluster: a Redis replica, Sentinels and PostgreSQL
   * standbys.
   */
  record StandbyPorts(List<Integer> redis, List<Integer> sentinels, List<Integer> postgres) {
    static final StandbyPorts NONE = new StandbyPorts(List.of(), List.of(), List.of());

    Stream<Integer> all() {
      return Stream.of(redis, sentinels, postgres).flatMap(List::stream);
    }
  }

  /**
   * Assigns ports from a base. The API and WebSocket use the base, and the web app the next port.
   * From base + 10 follow the gateways, workers, API servers, Redis, PostgreSQL, epmd, their
   * standbys, the file store, RabbitMQ and Cassandra. The default base gives 8080, 3000, and 18090
   * upward.
   */
  static ClusterPlan fromBase(int base, Sizes sizes, Map<String, String> settings) {
    boolean standard = base == DEFAULT_PORT_BASE;
    int inner = standard ? DEFAULT_INNER_BASE : base;
    return new ClusterPlan(
        base,
        standard ? DEFAULT_UI_PORT : base + 1,
        ports(inner + 10, sizes.gateways()),
        ports(inner + 30, sizes.workers()),
        ports(inner + 50, sizes.apis()),
        inner + 70,
        inner + 71,
        inner + 72,
        inner + 71 + S3_PORT_OFFSET,
        IntStream.range(0, sizes.rabbitNodes())
            .mapToObj(i -> new RabbitNode.Ports(inner + 80 + i, inner + 90 + i))
            .toList(),
        settings,
        sizes.ha()
            ? new StandbyPorts(ports(inner + 73, 1), ports(inner + 76, 3), ports(inner + 74, 2))
            : StandbyPorts.NONE,
        IntStream.range(0, sizes.cassandraNodes())
            .mapToObj(i -> new CassandraNode.Ports(inner + 83 + i, inner + 93 + i))
            .toList());
  }

  /**
   * Returns the settings of a new cluster, with one partition per worker by default. On one
   * machine, more partitions do not spread the load and only make batches smaller.
   */
  static Map<String, String> initialSettings(Map<String, String> settings, Sizes sizes) {
    Map<String, String> all = new TreeMap<>(settings);
    all.putIfAbsent(PARTITIONS_SETTING, String.valueOf(sizes.workers()));
    return all;
  }

  /** Returns new settings for this cluster, carrying over those that cannot change. */
  Map<String, String> replaceSettings(Map<String, String> others) {
    Map<String, String> all = new TreeMap<>(others);
    if (settings.containsKey(PARTITIONS_SETTING)) {
      all.putIfAbsent(PARTITIONS_SETTING, settings.get(PARTITIONS_SETTING));
    }
    return all;
  }

  /** Returns a plan on currently free ports. */
  static ClusterPlan onFreePorts(Sizes sizes, Map<String, String> settings) {
    return new ClusterPlan(
        SystemPrograms.freePort(),
        SystemPrograms.freePort(),
        freePorts(sizes.gateways()),
        freePorts(sizes.workers()),
        freePorts(sizes.apis()),
        SystemPrograms.freePort(),
        SystemPrograms.freePort(),
        SystemPrograms.freePort(),
        SystemPrograms.freePort(),
        RabbitNode.freePorts(sizes.rabbitNodes()),
        initialSettings(settings, sizes),
        sizes.ha() ? new StandbyPorts(freePorts(1), freePorts(3), freePorts(2)) : StandbyPorts.NONE,
        CassandraNode.freePorts(sizes.cassandraNodes()));
  }

  /** Returns a plan with different server counts. Remaining servers keep their ports. */
  ClusterPlan scaled(int gatewayCount, int workerCount, int apiCount) {
    Sizes checked = sizes().withServers(gatewayCount, workerCount, apiCount);
    return new ClusterPlan(
        apiPort,
        uiPort,
        scaled(gateways, checked.gateways()),
        scaled(workers, checked.workers()),
        scaled(apis, checked.apis()),
        redis,
        postgres,
        epmd,
        s3,
        rabbit,
        settings,
        spares,
        cassandra);
  }

  private List<Integer> scaled(List<Integer> ports, int count) {
    List<Integer> taken = allPorts().toList();
    return Stream.concat(
            ports.stream(),
            IntStream.iterate(ports.getLast() + 1, port -> port + 1)
                .filter(port -> !taken.contains(port) && !ClusterComponent.isListening(port))
                .boxed())
        .limit(count)
        .toList();
  }

  /** Reads the plan from a cluster directory, or returns empty if the cluster was never started. */
  static Optional<ClusterPlan> read(Path folder) {
    Path file = folder.resolve("plan.json");
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      return Optional.of(JSON.readValue(file.toFile(), ClusterPlan.class));
    } catch (IOException e) {
      throw new LocalClusterException(
          "Failed to read the cluster plan "
              + file
              + ". Delete that file, and run 'cluster up' with --port-base and the other options of this cluster.",
          e);
    }
  }

  void write(Path folder) {
    try {
      Files.createDirectories(folder);
      JSON.writerWithDefaultPrettyPrinter().writeValue(folder.resolve("plan.json").toFile(), this);
    } catch (IOException e) {
      throw new LocalClusterException("Failed to write the cluster plan to " + folder, e);
    }
  }

  Sizes sizes() {
    return new Sizes(
        rabbit.size(),
        gateways.size(),
        workers.size(),
        apis.size(),
        !spares.equals(StandbyPorts.NONE),
        cassandra.size());
  }

  /** Returns the port of the initial primary, then of its replica. */
  List<Integer> redisPorts() {
    return Stream.concat(Stream.of(redis), spares.redis().stream()).toList();
  }

  /** Returns the port of the initial primary, then of its standbys. */
  List<Integer> postgresPorts() {
    return Stream.concat(Stream.of(postgres), spares.postgres().stream()).toList();
  }

  /** Returns the ports that must be free before the cluster starts. */
  Stream<Integer> allPorts() {
    return Stream.of(
            Stream.of(apiPort, uiPort, redis, postgres, epmd, s3),
            gateways.stream(),
            workers.stream(),
            apis.stream(),
            spares.all(),
            rabbit.stream().flatMap(p -> Stream.of(p.amqp(), p.distribution())),
            cassandra.stream().flatMap(p -> Stream.of(p.cql(), p.storage())))
        .flatMap(ports -> ports);
  }

  private static List<Integer> ports(int first, int count) {
    return IntStream.range(first, first + count).boxed().toList();
  }

  private static List<Integer> freePorts(int count) {
    return IntStream.range(0, count).mapToObj(i -> SystemPrograms.freePort()).toList();
  }

  /**
   * The number of each component.
   *
   * @param rabbitNodes 1 or 3
   * @param ha whether Redis and PostgreSQL have standbys
   * @param cassandraNodes 0, 1 or 3
   */
  record Sizes(
      int rabbitNodes, int gateways, int workers, int apis, boolean ha, int cassandraNodes) {

    static final Sizes DEFAULT = new Sizes(1, 2, 2, 2, false, 0);

    Sizes {
      if (rabbitNodes != 1 && rabbitNodes != 3) {
        throw new LocalClusterException("--rabbit-nodes must be 1 or 3, not " + rabbitNodes);
      }
      if (cassandraNodes != 0 && cassandraNodes != 1 && cassandraNodes != 3) {
        throw new LocalClusterException("--cassandra-nodes must be 1 or 3, not " + cassandraNodes);
      }
      checkCount("--gateways", gateways);
      checkCount("--workers", workers);
      checkCount("--apis", apis);
    }

    Sizes withServers(int someGateways, int someWorkers, int someApis) {
      return new Sizes(rabbitNodes, someGateways, someWorkers, someApis, ha, cassandraNodes);
    }

    private static void checkCount(String flag, int value) {
      if (value < 1 || value > 20) {
        throw new LocalClusterException(flag + " must be 1 to 20, not " + value);
      }
    }
  }
}
