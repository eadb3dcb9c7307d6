package io.kodama.bench.target;

import io.kodama.client.http.KodamaApi;
import io.kodama.local.ClusterComponent;
import io.kodama.local.KodamaProcess;
import io.kodama.local.LocalCluster;
import io.kodama.local.MessageStoreType;
import io.kodama.local.RedisServer;
import io.kodama.local.ServerProgram;
import io.kodama.local.ServiceWiring;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The server under test. The tool stops whatever it started. An existing server keeps running and
 * retains the users and rooms of the run. Thread-safe.
 */
public final class ServerUnderTest implements AutoCloseable {

  /**
   * Settings for a server that the tool starts. Only rate and size limits are raised, because a few
   * clients simulate many. No setting that affects a guarantee is changed.
   */
  private static final Map<String, String> LIMITS =
      Map.of(
          "limits.messages-per-second", "1000000",
          "limits.messages-burst", "1000000",
          "limits.signals-per-second", "1000000",
          "limits.outbox-bytes", "64MiB",
          "limits.connects-per-second", "1000000",
          "live.events-per-second", "1000000",
          "live.room-events-per-second", "1000000",
          "live.copies-per-second", "100000000",
          "limits.connections", "1000000");

  /** After an interrupted start, some components may come up while others are being stopped. */
  private static final int MAX_STOP_ATTEMPTS = 5;

  private static final Pattern REDIS_COMMANDS = Pattern.compile("total_commands_processed:(\\d+)");

  private final String name;
  private final URI api;
  private final List<URI> gateways;
  private final List<URI> metrics;
  private final String apiKey;
  private final List<ClusterComponent> components;
  private final @Nullable Supplier<TargetDatabase> database;
  private final @Nullable Runnable historyMigration;
  private final Runnable startAction;
  private final AutoCloseable stopAction;
  private final HttpClient http = HttpClient.newHttpClient();

  private ServerUnderTest(
      String name,
      URI api,
      List<URI> gateways,
      List<URI> metrics,
      String apiKey,
      List<ClusterComponent> components,
      @Nullable Supplier<TargetDatabase> database,
      @Nullable Runnable historyMigration,
      Runnable startAction,
      AutoCloseable stopAction) {
    this.name = name;
    this.api = api;
    this.gateways = List.copyOf(gateways);
    this.metrics = List.copyOf(metrics);
    this.apiKey = apiKey;
    this.components = List.copyOf(components);
    this.database = database;
    this.historyMigration = historyMigration;
    this.startAction = startAction;
    this.stopAction = stopAction;
  }

  /** Returns a single-process server with its data in the given directory. */
  public static ServerUnderTest embedded(
      Path folder, ServerProgram program, Map<String, String> overrides) {
    String key = newKey();
    KodamaProcess process = KodamaProcess.embedded(folder, program, settings(key, overrides));
    URI uri = URI.create(process.url().orElseThrow());
    return new ServerUnderTest(
        "embedded",
        uri,
        List.of(uri),
        List.of(uri),
        key,
        List.of(process),
        () -> TargetDatabase.embedded(folder.resolve("data")),
        null,
        process::start,
        process);
  }

  /**
   * Returns a local cluster in the given directory: gateways, two workers, two API servers,
   * RabbitMQ, Redis, PostgreSQL and Nginx.
   *
   * @param history the message store; Cassandra runs in addition to the other components
   * @param throughNginx whether clients connect through Nginx instead of directly to the gateways
   */
  public static ServerUnderTest cluster(
      Path folder,
      ServerProgram program,
      int gateways,
      MessageStoreType history,
      boolean throughNginx,
      Map<String, String> overrides) {
    String key = newKey();
    LocalCluster cluster =
        LocalCluster.temporary(
            folder,
            program,
            1,
            gateways,
            history.defaultCassandraNodes(),
            settings(key, overrides),
            ServiceWiring.DIRECT);
    URI api = URI.create(cluster.apiUrl());
    List<URI> direct = cluster.gatewayUrls().stream().map(URI::create).toList();
    List<URI> metrics = new ArrayList<>();
    for (ClusterComponent component : cluster.components()) {
      if (component instanceof KodamaProcess) {
        component.url().map(URI::create).ifPresent(metrics::add);
      }
    }
    return new ServerUnderTest(
        (throughNginx ? "cluster through Nginx" : "cluster")
            + (history == MessageStoreType.CASSANDRA ? " with Cassandra" : ""),
        api,
        throughNginx ? List.of(api) : direct,
        metrics,
        key,
        cluster.components(),
        () -> new TargetDatabase(cluster.postgres().jdbcUrl(), cluster.postgres().user(), ""),
        history == MessageStoreType.CASSANDRA ? cluster::migrateHistoryToCassandra : null,
        cluster::up,
        cluster);
  }

  /** Returns a server that is already running. */
  public static ServerUnderTest at(URI url, String apiKey) {
    return at(url, List.of(url), apiKey);
  }

  /**
   * Returns a server that is already running.
   *
   * @param gateways the addresses that clients connect to, round-robin
   */
  public static ServerUnderTest at(URI url, List<URI> gateways, String apiKey) {
    return new ServerUnderTest(
        url.toString(),
        url,
        gateways,
        List.of(url),
        apiKey,
        List.of(),
        null,
        null,
        () -> {},
        () -> {});
  }

  /** Starts the server if needed and blocks until it responds. */
  public void start() {
    startAction.run();
  }

  /** Restarts the Kodama processes on their data, and blocks until they respond. */
  public void restart() {
    servers().forEach(ClusterComponent::stop);
    servers().forEach(ClusterComponent::launch);
    servers().forEach(ClusterComponent::awaitReady);
  }

  /** Returns a random API key. */
  public static String newKey() {
    return "kdm_" + UUID.randomUUID().toString().replace("-", "");
  }

  /** Returns the settings for a server that will be benchmarked. */
  public static Map<String, String> settings(String key, Map<String, String> overrides) {
    Map<String, String> settings = new java.util.TreeMap<>(LIMITS);
    settings.put("push.log", "true"); // the push service of the workday's devices
    settings.put("backup.at", ""); // a backup would start during the measurement
    settings.putAll(overrides);
    settings.put("api-key", key);
    return settings;
  }

  public String name() {
    return name;
  }

  /** Returns the addresses that clients connect to, round-robin. */
  public List<URI> gateways() {
    return gateways;
  }

  public KodamaApi api() {
    return KodamaApi.at(api).as(apiKey);
  }

  public Provisioner provisioner() {
    return Provisioner.at(api, apiKey);
  }

  /** Returns whether all gateways listen on loopback addresses. */
  public boolean isLoopback() {
    return gateways.stream().allMatch(uri -> uri.getHost().startsWith("127."));
  }

  /** Returns the Kodama processes that the tool started. Empty for an existing server. */
  public List<ClusterComponent> servers() {
    return components.stream().filter(KodamaProcess.class::isInstance).toList();
  }

  /** Returns the processes that hold client connections: the gateways or the embedded server. */
  public List<ClusterComponent> connectionHolders() {
    return servers().stream().filter(component -> !component.kind().matches("api|worker")).toList();
  }

  /** Returns the CPU time used so far. */
  public CpuSnapshot cpu() {
    return cpu(List.of());
  }

  /**
   * Returns the CPU time used so far.
   *
   * @param generators the IDs of additional generator processes
   */
  public CpuSnapshot cpu(List<Long> generators) {
    Map<String, List<Long>> servers =
        components.stream()
            .collect(
                Collectors.groupingBy(
                    ClusterComponent::kind,
                    Collectors.flatMapping(
                        component -> component.pid().stream(), Collectors.toList())));
    return CpuSnapshot.capture(generators, servers);
  }

  /** Returns the CPU time and memory of all processes that the tool started. */
  public ResourceUsage resourceUsage() {
    return ResourceUsage.capture(components);
  }

  /**
   * Returns the number of commands that Redis has run, including those of scripts. Empty unless the
   * tool started a cluster.
   */
  public OptionalLong redisCommands() {
    return components.stream()
        .filter(RedisServer.class::isInstance)
        .map(redis -> ((RedisServer) redis).execute("INFO stats", 4_096))
        .flatMap(info -> REDIS_COMMANDS.matcher(info).results())
        .mapToLong(count -> Long.parseLong(count.group(1)))
        .reduce(Long::sum);
  }

  /** Returns the JVM options of a process that holds client connections, if they are visible. */
  public List<String> jvmOptions() {
    return connectionHolders().stream()
        .limit(1)
        .flatMap(component -> component.pid().flatMap(ProcessHandle::of).stream())
        .flatMap(process -> process.info().arguments().stream())
        .flatMap(Stream::of)
        .takeWhile(argument -> !argument.equals("-jar"))
        .map(argument -> argument.replaceFirst("=/.*/", "=…/"))
        .toList();
  }

  /**
   * Returns the resident memory of the Kodama processes, excluding the database, or 0 if
   * unavailable.
   */
  public long residentBytes() {
    return servers().stream().mapToLong(ServerUnderTest::residentBytes).sum();
  }

  /** Returns the resident memory of one process. */
  public static long residentBytes(ClusterComponent component) {
    return component.pid().map(ServerUnderTest::residentBytesOf).orElse(0L);
  }

  /** Returns the resident memory of any process, or 0 if it has exited. */
  public static long residentBytesOf(long pid) {
    try {
      return Files.readAllLines(Path.of("/proc", String.valueOf(pid), "status")).stream()
          .filter(line -> line.startsWith("VmRSS:"))
          .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
          .sum();
    } catch (IOException e) {
      return 0;
    }
  }

  /** Fetches the metrics of all processes, skipping any that do not respond. */
  public MetricsSnapshot scrape() {
    return new MetricsSnapshot(metrics.stream().map(this::metricsOf).toList());
  }

  /** Fetches the metrics of one process. */
  public MetricsSnapshot scrape(URI process) {
    return new MetricsSnapshot(List.of(metricsOf(process)));
  }

  private String metricsOf(URI uri) {
    HttpRequest request =
        HttpRequest.newBuilder(uri.resolve("/metrics")).timeout(Duration.ofSeconds(5)).build();
    try {
      return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    } catch (IOException e) {
      return "";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "";
    }
  }

  /**
   * Returns the database of a running server that the tool started, or empty for an existing
   * server.
   */
  public Optional<TargetDatabase> database() {
    return Optional.ofNullable(database).map(Supplier::get);
  }

  /**
   * Returns a task that migrates bulk-loaded history to the external message store, if one is used.
   */
  public Optional<Runnable> historyMigration() {
    return Optional.ofNullable(historyMigration);
  }

  /** Returns the direct address of each API server, or the server's only address. */
  public List<URI> apis() {
    List<URI> apis =
        servers().stream()
            .filter(component -> component.kind().equals("api"))
            .flatMap(component -> component.url().stream())
            .map(URI::create)
            .toList();
    return apis.isEmpty() ? List.of(api) : apis;
  }

  /** Returns the API servers that hold a search index. A single server always does. */
  public List<URI> searchReplicas() {
    return apis().size() == 1
        ? apis()
        : apis().stream().filter(uri -> scrape(uri).value("kodama_search_replica") > 0).toList();
  }

  /** Returns the base address of the API. */
  public URI apiUri() {
    return api;
  }

  /** Returns the key for {@code /admin}, which child generator processes need. */
  public String apiKey() {
    return apiKey;
  }

  /** Stops all started processes, including any that are still starting. */
  @Override
  public void close() {
    stop();
    for (int i = 1;
        i < MAX_STOP_ATTEMPTS && components.stream().anyMatch(ClusterComponent::isRunning);
        i++) {
      stop();
    }
  }

  private void stop() {
    try {
      stopAction.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (Exception e) {
      throw new IllegalStateException("Failed to stop the server", e);
    }
  }
}
