package io.kodama.bench.target;

import io.kodama.client.http.KodamaApi;
import io.kodama.local.HistoryStore;
import io.kodama.local.KodamaProcess;
import io.kodama.local.LocalCluster;
import io.kodama.local.Part;
import io.kodama.local.ServerProgram;
import io.kodama.local.Wiring;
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
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The server under test. What the tool starts it also ends; a server at an address is left as it
 * was, with the users and rooms of the run in it. Any thread.
 */
public final class Target implements AutoCloseable {

  /**
   * Settings of a server that the tool starts. Only limits on what one client may do are raised: a
   * few clients stand for many. Nothing that a promise rests on is touched.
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

  /** Whoever interrupts a start may find parts that came up while the others were stopped. */
  private static final int CLOSINGS = 5;

  private final String name;
  private final URI api;
  private final List<URI> gateways;
  private final List<URI> metrics;
  private final String apiKey;
  private final List<Part> parts;
  private final @Nullable Supplier<Database> database;
  private final @Nullable Runnable historyMove;
  private final Runnable starting;
  private final AutoCloseable ending;
  private final HttpClient http = HttpClient.newHttpClient();

  private Target(
      String name,
      URI api,
      List<URI> gateways,
      List<URI> metrics,
      String apiKey,
      List<Part> parts,
      @Nullable Supplier<Database> database,
      @Nullable Runnable historyMove,
      Runnable starting,
      AutoCloseable ending) {
    this.name = name;
    this.api = api;
    this.gateways = List.copyOf(gateways);
    this.metrics = List.copyOf(metrics);
    this.apiKey = apiKey;
    this.parts = List.copyOf(parts);
    this.database = database;
    this.historyMove = historyMove;
    this.starting = starting;
    this.ending = ending;
  }

  /** A whole chat in one process, with its data in that folder. */
  public static Target embedded(Path folder, ServerProgram program) {
    String key = newKey();
    KodamaProcess process = KodamaProcess.embedded(folder, program, settings(key));
    URI uri = URI.create(process.url().orElseThrow());
    return new Target(
        "embedded",
        uri,
        List.of(uri),
        List.of(uri),
        key,
        List.of(process),
        () -> Database.embedded(folder.resolve("data")),
        null,
        process::start,
        process);
  }

  /**
   * A cluster in that folder: gateways, two workers, two API servers, RabbitMQ, Redis, PostgreSQL
   * and Nginx.
   *
   * @param history what keeps the messages; a Cassandra comes on top of everything else
   * @param throughNginx whether clients connect through it, or to the gateways directly
   */
  public static Target cluster(
      Path folder,
      ServerProgram program,
      int gateways,
      HistoryStore history,
      boolean throughNginx) {
    String key = newKey();
    LocalCluster cluster =
        LocalCluster.temporary(
            folder, program, 1, gateways, history.cassandraNodes(), settings(key), Wiring.DIRECT);
    URI api = URI.create(cluster.apiUrl());
    List<URI> direct = cluster.gatewayUrls().stream().map(URI::create).toList();
    List<URI> metrics = new ArrayList<>();
    for (Part part : cluster.parts()) {
      if (part instanceof KodamaProcess) {
        part.url().map(URI::create).ifPresent(metrics::add);
      }
    }
    return new Target(
        (throughNginx ? "cluster through Nginx" : "cluster")
            + (history == HistoryStore.CASSANDRA ? " with Cassandra" : ""),
        api,
        throughNginx ? List.of(api) : direct,
        metrics,
        key,
        cluster.parts(),
        () -> new Database(cluster.postgres().jdbcUrl(), cluster.postgres().user(), ""),
        history == HistoryStore.CASSANDRA ? cluster::moveHistoryToCassandra : null,
        cluster::up,
        cluster);
  }

  /** A server that runs already. */
  public static Target at(URI url, String apiKey) {
    return at(url, List.of(url), apiKey);
  }

  /**
   * The same.
   *
   * @param gateways where clients connect, in turn
   */
  public static Target at(URI url, List<URI> gateways, String apiKey) {
    return new Target(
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

  /** Starts it unless it runs already; blocks until it answers. */
  public void start() {
    starting.run();
  }

  private static String newKey() {
    return "kdm_" + UUID.randomUUID().toString().replace("-", "");
  }

  /** What a server is started with that the tool then measures. */
  public static Map<String, String> settings(String key) {
    Map<String, String> settings = new java.util.TreeMap<>(LIMITS);
    settings.put("api-key", key);
    return settings;
  }

  public String name() {
    return name;
  }

  /** Where clients connect, in turn. */
  public List<URI> gateways() {
    return gateways;
  }

  public KodamaApi api() {
    return KodamaApi.at(api).as(apiKey);
  }

  /** Whether it listens on this machine's loopback addresses. */
  public boolean loopback() {
    return gateways.stream().allMatch(uri -> uri.getHost().startsWith("127."));
  }

  /** The server's own processes on this machine; none for a server at an address. */
  public List<Part> servers() {
    return parts.stream().filter(KodamaProcess.class::isInstance).toList();
  }

  /** Those of them that hold connections: the gateways, or the one process with everything. */
  public List<Part> connectionHolders() {
    return servers().stream().filter(part -> !part.kind().matches("api|worker")).toList();
  }

  /** Processor time up to now. */
  public Cpu cpu() {
    return cpu(List.of());
  }

  /**
   * The same.
   *
   * @param generators processes that belong to the generator, besides this one
   */
  public Cpu cpu(List<Long> generators) {
    Map<String, List<Long>> servers =
        parts.stream()
            .collect(
                Collectors.groupingBy(
                    Part::kind,
                    Collectors.flatMapping(part -> part.pid().stream(), Collectors.toList())));
    return Cpu.of(generators, servers);
  }

  /**
   * Memory of the server's own processes, resident, without its database; 0 when not to be seen.
   */
  public long residentBytes() {
    return servers().stream().mapToLong(Target::residentBytes).sum();
  }

  /** The same of one process. */
  public static long residentBytes(Part part) {
    return part.pid().map(Target::rss).orElse(0L);
  }

  private static long rss(long pid) {
    try {
      return Files.readAllLines(Path.of("/proc", String.valueOf(pid), "status")).stream()
          .filter(line -> line.startsWith("VmRSS:"))
          .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
          .sum();
    } catch (IOException e) {
      return 0;
    }
  }

  /** What its processes say of themselves; one that does not answer is left out. */
  public Scrape scrape() {
    return new Scrape(metrics.stream().map(this::metricsOf).toList());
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

  /** The database of a server that the tool started and that runs; of no other. */
  public Optional<Database> database() {
    return Optional.ofNullable(database).map(Supplier::get);
  }

  /** Brings what was written into the database to where the messages lie, if that is elsewhere. */
  public Optional<Runnable> historyMove() {
    return Optional.ofNullable(historyMove);
  }

  /** Each API server by itself, or the one address there is. */
  public List<URI> apis() {
    List<URI> apis =
        servers().stream()
            .filter(part -> part.kind().equals("api"))
            .flatMap(part -> part.url().stream())
            .map(URI::create)
            .toList();
    return apis.isEmpty() ? List.of(api) : apis;
  }

  /** Where the API answers, and the key to all of it. */
  public URI apiUri() {
    return api;
  }

  /** Opens {@code /admin}; for a process that helps to generate the load. */
  public String apiKey() {
    return apiKey;
  }

  /** Stops what was started, also while it is still being started. */
  @Override
  public void close() {
    end();
    for (int i = 1; i < CLOSINGS && parts.stream().anyMatch(Part::isRunning); i++) {
      end();
    }
  }

  private void end() {
    try {
      ending.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (Exception e) {
      throw new IllegalStateException("the server could not be stopped", e);
    }
  }
}
