package io.kodama.bench.scenario;

import io.kodama.bench.history.SyntheticHistory;
import io.kodama.bench.history.TextGenerator;
import io.kodama.bench.load.Population;
import io.kodama.bench.load.SimulatedRoom;
import io.kodama.bench.load.SimulatedUser;
import io.kodama.bench.report.NumberFormats;
import io.kodama.bench.report.ReportTable;
import io.kodama.bench.report.ResultMetric;
import io.kodama.bench.target.TargetDatabase;
import io.kodama.bench.wire.KeepAliveHttpClient;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * Measures search on a large history: the indexing rate, the query latency, and the time until a
 * new message is searchable under load. The history is bulk-loaded into the database of a server
 * that the tool started.
 */
public final class SearchScenario implements Scenario {

  private static final int DEFAULT_MESSAGES = 1_000_000;
  private static final int TEXTS = 20_000;
  private static final int ROOMS = 500;
  private static final int FEW_ROOMS = 5;
  private static final int READERS = 20;
  private static final int DEFAULT_USERS = 200;
  private static final int DEFAULT_RATE = 2_000;
  private static final int DEFAULT_SECONDS = 20;
  private static final long SEED = 7;
  private static final int PAGE_SIZE = 30;

  /** With fewer samples, the 99th percentile is the maximum. */
  private static final int MIN_SAMPLES = 100;

  /** Upper bound on the time to index one message, even on a slow machine. */
  private static final Duration INDEX_TIMEOUT = Duration.ofMinutes(1);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  private static final Duration PAUSE = Duration.ofMillis(300);

  @Override
  public ScenarioResult run(ScenarioContext run) {
    TargetDatabase database = run.database();
    // The last reader is a member of only a few rooms.
    run.populate(
        READERS,
        IntStream.range(0, ROOMS)
            .mapToObj(room -> IntStream.range(0, READERS - (room < FEW_ROOMS ? 0 : 1)).toArray())
            .toList());
    List<SimulatedRoom> rooms = run.rooms();
    SimulatedUser allRoomsUser = run.members().getFirst();
    SimulatedUser fewRoomsUser = run.members().getLast();
    SyntheticHistory history = history(run);
    history.populate(
        database,
        now ->
            run.reportProgress(
                "writing history: %,d of %,d messages".formatted(now, history.messages())));
    URI api = run.target().searchReplicas().getFirst();
    double build = awaitIndex(run, history.messages(), api, allRoomsUser.token());
    double share = run.target().scrape(api).value("kodama_search_bytes") / tableBytes(database);
    List<ResultMetric> metrics = new ArrayList<>();
    metrics.add(ResultMetric.maximized("messages", "messages", (double) history.messages(), ""));
    metrics.add(ResultMetric.maximized("build", "indexed", build, "messages/s"));
    metrics.add(
        ResultMetric.minimized("size", "index size relative to the table", 100 * share, "%"));

    List<List<String>> rows = new ArrayList<>();
    try (KeepAliveHttpClient all = new KeepAliveHttpClient(api, allRoomsUser.token());
        KeepAliveHttpClient few = new KeepAliveHttpClient(api, fewRoomsUser.token())) {
      for (Map.Entry<String, Supplier<String>> kind : queries(history).entrySet()) {
        for (String sort : List.of("newest", "best")) {
          addRows(
              run, rows, metrics, kind, sort, Map.of("500 rooms", all, FEW_ROOMS + " rooms", few));
        }
      }
      for (Map.Entry<String, Supplier<String>> kind : closeQueries().entrySet()) {
        addRows(
            run,
            rows,
            metrics,
            kind,
            "newest&close=true",
            Map.of("500 rooms", all, FEW_ROOMS + " rooms", few));
      }
      LoadStep step = measureIndexingDelay(run, all, rooms.getFirst(), metrics);
      return new ScenarioResult(
          metrics,
          List.of(
              new ReportTable(
                  "Client-side latency for pages of %d results, ms".formatted(PAGE_SIZE),
                  List.of("query", "order", "rooms", "pages", "p50", "p99", "max"),
                  rows)),
          List.of(),
          run.reconcile(),
          step.drained() ? List.of() : List.of("not all messages were delivered"),
          List.of(
              "The messages were written directly to the store. Their content is drawn from %,d generated texts, and every hundredth has a unique number."
                  .formatted(TEXTS),
              "Each new message is searched for every %d ms until it is found."
                  .formatted(POLL_INTERVAL.toMillis())));
    } catch (IOException e) {
      throw new ScenarioException("Search failed: " + e.getMessage());
    }
  }

  private static SyntheticHistory history(ScenarioContext run) {
    List<Long> rooms = run.rooms().stream().map(room -> Long.valueOf(room.id())).toList();
    return new SyntheticHistory(
        rooms.getFirst(),
        rooms.subList(1, rooms.size()),
        run.members().stream().map(member -> Long.valueOf(member.userId())).toList(),
        run.options().messages().orElse(DEFAULT_MESSAGES),
        run.options().contentChars(),
        new TextGenerator().texts(TEXTS, SEED));
  }

  /**
   * Waits for the index and returns the indexing rate in messages per second. Sends queries while
   * waiting, because indexing is throttled on a busy machine unless a user is searching.
   */
  static double awaitIndex(ScenarioContext run, long messages, URI api, String token) {
    try (KeepAliveHttpClient http = new KeepAliveHttpClient(api, token)) {
      return awaitIndex(run, messages, api, http);
    } catch (IOException e) {
      throw new ScenarioException("Search failed: " + e.getMessage());
    }
  }

  private static double awaitIndex(
      ScenarioContext run, long messages, URI api, KeepAliveHttpClient http) throws IOException {
    long startNanos = 0;
    double first = 0;
    while (true) {
      http.get(searchPath("anything", ""));
      double now = run.target().scrape(api).value("kodama_search_messages");
      if (now > 0 && startNanos == 0) {
        startNanos = System.nanoTime();
        first = now;
      }
      if (now >= messages) {
        return (now - first) / Math.max(1e-9, (System.nanoTime() - startNanos) / 1e9);
      }
      run.reportProgress("indexed: %,.0f of %,d messages".formatted(now, messages));
      ScenarioContext.pause(PAUSE);
    }
  }

  private static double tableBytes(TargetDatabase database) {
    try (Connection connection = database.connect();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT pg_total_relation_size('messages')")) {
      row.next();
      return row.getDouble(1);
    } catch (SQLException e) {
      throw new IllegalStateException("Failed to measure the table size: " + e.getMessage(), e);
    }
  }

  /** Returns the query generators, by term frequency. */
  private static Map<String, Supplier<String>> queries(SyntheticHistory history) {
    SplittableRandom random = new SplittableRandom(SEED);
    TextGenerator words = new TextGenerator();
    Map<String, Supplier<String>> queries = new LinkedHashMap<>();
    queries.put("a number", () -> "" + 100 * random.nextLong(1, history.messages() / 100));
    queries.put("rare words", () -> words.word(0.7 + 0.3 * random.nextDouble()));
    queries.put("common words", () -> words.word(0.02 + 0.1 * random.nextDouble()));
    queries.put("most common words", () -> words.word(0));
    queries.put("one kanji", () -> "会");
    queries.put(
        "two words",
        () -> words.word(0.1 * random.nextDouble()) + " " + words.word(random.nextDouble()));
    return queries;
  }

  /**
   * Returns the generators of queries for close matches. Their words are as common as in messages.
   */
  private static Map<String, Supplier<String>> closeQueries() {
    SplittableRandom random = new SplittableRandom(SEED);
    TextGenerator words = new TextGenerator();
    Map<String, Supplier<String>> queries = new LinkedHashMap<>();
    queries.put("close word", () -> words.text(1, random));
    queries.put("close typo", () -> words.text(2, random) + "x");
    queries.put("close question", () -> words.text(8, random));
    queries.put("close 30 words", () -> words.text(30, random));
    return queries;
  }

  private static void addRows(
      ScenarioContext run,
      List<List<String>> rows,
      List<ResultMetric> metrics,
      Map.Entry<String, Supplier<String>> kind,
      String sort,
      Map<String, KeepAliveHttpClient> readers)
      throws IOException {
    long nanos = Duration.ofSeconds(run.options().seconds().orElse(DEFAULT_SECONDS)).toNanos() / 10;
    for (Map.Entry<String, KeepAliveHttpClient> reader : readers.entrySet()) {
      run.reportProgress("searching for %s in %s".formatted(kind.getKey(), reader.getKey()));
      // Warm up the JIT and the page cache.
      measureQueries(reader.getValue(), kind.getValue(), sort, nanos, 1);
      Histogram micros =
          measureQueries(reader.getValue(), kind.getValue(), sort, nanos, MIN_SAMPLES);
      rows.add(
          List.of(
              kind.getKey(),
              sort,
              reader.getKey(),
              NumberFormats.format(micros.getTotalCount()),
              NumberFormats.format(ms(micros, 50)),
              NumberFormats.format(ms(micros, 99)),
              NumberFormats.format(ms(micros, 100))));
      if (reader.getKey().startsWith("500") && sort.startsWith("newest")) {
        String name = kind.getKey().replace(' ', '_') + "_p99";
        metrics.add(ResultMetric.minimized(name, kind.getKey() + " p99", ms(micros, 99), "ms"));
      }
    }
  }

  private static Histogram measureQueries(
      KeepAliveHttpClient http, Supplier<String> query, String sort, long nanos, int minSamples)
      throws IOException {
    Histogram micros = new Histogram(3);
    long end = System.nanoTime() + nanos;
    for (long now = System.nanoTime();
        now < end || micros.getTotalCount() < minSamples;
        now = System.nanoTime()) {
      http.get(searchPath(query.get(), "&sort=%s&limit=%d".formatted(sort, PAGE_SIZE)));
      micros.recordValue((System.nanoTime() - now) / 1000);
    }
    return micros;
  }

  private static String searchPath(String query, String more) {
    return "/api/v1/search?q=" + URLEncoder.encode(query, StandardCharsets.UTF_8) + more;
  }

  /** Measures the time until new messages are searchable while other users send. */
  private static LoadStep measureIndexingDelay(
      ScenarioContext run,
      KeepAliveHttpClient http,
      SimulatedRoom room,
      List<ResultMetric> metrics) {
    int seconds = run.options().seconds().orElse(DEFAULT_SECONDS);
    int users = run.options().users().orElse(DEFAULT_USERS);
    int rate = run.options().rates().isEmpty() ? DEFAULT_RATE : run.options().rates().getFirst();
    run.populate(users, Population.Plan.pairs(users));
    run.connectAll();
    run.warmUp(rate, seconds);
    try (ExecutorService other = Executors.newVirtualThreadPerTaskExecutor()) {
      long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
      CompletableFuture<Histogram> searching =
          CompletableFuture.supplyAsync(() -> sendAndAwaitIndexed(http, room, end), other);
      LoadStep step = run.runStep(rate, seconds);
      Histogram delays = searching.join();
      for (int percentile : new int[] {50, 99}) {
        metrics.add(
            ResultMetric.minimized(
                "found_p" + percentile,
                "indexing delay p" + percentile + " at " + rate + "/s",
                ms(delays, percentile),
                "ms"));
      }
      metrics.add(
          ResultMetric.minimized(
              "delivered_p95", "message p95 during search", step.deliveryMillis(95), "ms"));
      return step;
    }
  }

  private static Histogram sendAndAwaitIndexed(
      KeepAliveHttpClient http, SimulatedRoom room, long end) {
    Histogram micros = new Histogram(3);
    try {
      while (System.nanoTime() < end || micros.getTotalCount() == 0) {
        String word = "w" + UUID.randomUUID().toString().replace("-", "");
        int status =
            http.post(
                "/api/v1/rooms/" + room.id() + "/messages",
                "{\"client_id\":\"%s\",\"content\":\"%s\"}".formatted(UUID.randomUUID(), word));
        if (status != 202) {
          throw new IOException("sending a message returned HTTP " + status);
        }
        long acked = System.nanoTime();
        while (!new String(http.get(searchPath(word, "")), StandardCharsets.UTF_8).contains(word)) {
          if (System.nanoTime() - acked > INDEX_TIMEOUT.toNanos()) {
            throw new IOException("a message was not found within " + INDEX_TIMEOUT);
          }
          ScenarioContext.pause(POLL_INTERVAL);
        }
        micros.recordValue((System.nanoTime() - acked) / 1000);
        ScenarioContext.pause(PAUSE);
      }
      return micros;
    } catch (IOException e) {
      throw new ScenarioException("Failed to find new messages: " + e.getMessage());
    }
  }

  private static double ms(Histogram micros, double percentile) {
    return micros.getValueAtPercentile(percentile) / 1000.0;
  }
}
