package io.kodama.bench.scenario;

import io.kodama.bench.history.LongHistory;
import io.kodama.bench.history.Words;
import io.kodama.bench.load.Member;
import io.kodama.bench.load.Population;
import io.kodama.bench.load.Room;
import io.kodama.bench.report.Figure;
import io.kodama.bench.report.Numbers;
import io.kodama.bench.report.Table;
import io.kodama.bench.target.Database;
import io.kodama.bench.wire.KeptHttp;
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

  private static final int MESSAGES = 1_000_000;
  private static final int TEXTS = 20_000;
  private static final int ROOMS = 500;
  private static final int FEW = 5;
  private static final int READERS = 20;
  private static final int USERS = 200;
  private static final int RATE = 2_000;
  private static final int SECONDS = 20;
  private static final long SEED = 7;
  private static final int PAGE = 30;

  /** Upper bound on the time to index one message, even on a slow machine. */
  private static final Duration LONGEST = Duration.ofMinutes(1);

  private static final Duration POLL = Duration.ofMillis(20);
  private static final Duration PAUSE = Duration.ofMillis(300);

  @Override
  public Outcome run(Run run) {
    Database database = run.database();
    // The last reader is a member of only a few rooms.
    run.populate(
        READERS,
        IntStream.range(0, ROOMS)
            .mapToObj(room -> IntStream.range(0, READERS - (room < FEW ? 0 : 1)).toArray())
            .toList());
    List<Room> rooms = run.rooms();
    Member everywhere = run.members().getFirst();
    Member somewhere = run.members().getLast();
    LongHistory history = history(run);
    history.fill(
        database,
        now -> run.say("writing history: %,d of %,d messages".formatted(now, history.messages())));
    URI api = run.target().apis().getFirst();
    double build = awaitIndex(run, history.messages(), api);
    double share = run.target().scrape().value("kodama_search_bytes") / tableBytes(database);
    List<Figure> figures = new ArrayList<>();
    figures.add(Figure.more("messages", "messages", (double) history.messages(), ""));
    figures.add(Figure.more("build", "indexed", build, "messages/s"));
    figures.add(Figure.less("size", "index as a share of the table", 100 * share, "%"));

    List<List<String>> rows = new ArrayList<>();
    try (KeptHttp all = new KeptHttp(api, everywhere.token());
        KeptHttp few = new KeptHttp(api, somewhere.token())) {
      for (Map.Entry<String, Supplier<String>> kind : queries(history).entrySet()) {
        for (String sort : List.of("newest", "best")) {
          row(run, rows, figures, kind, sort, Map.of("500 rooms", all, FEW + " rooms", few));
        }
      }
      Step step = found(run, all, rooms.getFirst(), figures);
      return new Outcome(
          figures,
          List.of(
              new Table(
                  "Pages of %d found, by the client's clock, ms".formatted(PAGE),
                  List.of("looked for", "order", "rooms", "pages", "p50", "p99", "max"),
                  rows)),
          List.of(),
          run.reconcile(),
          step.settled() ? List.of() : List.of("not all messages were delivered"),
          List.of(
              "The messages were written straight into the store. What is in them is made up of"
                  + " %,d texts; each hundredth has a number of its own.".formatted(TEXTS),
              "A new message is looked for every %d ms until it is found."
                  .formatted(POLL.toMillis())));
    } catch (IOException e) {
      throw new ScenarioFailure("nothing can be found: " + e.getMessage());
    }
  }

  private static LongHistory history(Run run) {
    List<Long> rooms = run.rooms().stream().map(room -> Long.valueOf(room.id())).toList();
    return new LongHistory(
        rooms.getFirst(),
        rooms.subList(1, rooms.size()),
        run.members().stream().map(member -> Long.valueOf(member.userId())).toList(),
        run.options().messages().orElse(MESSAGES),
        run.options().contentChars(),
        new Words().texts(TEXTS, SEED));
  }

  /**
   * Waits for the index and returns the indexing rate in messages per second. Sends queries while
   * waiting, because indexing is throttled on a busy machine unless a user is searching.
   */
  private static double awaitIndex(Run run, long messages, URI api) {
    try (KeptHttp http = new KeptHttp(api, run.members().getFirst().token())) {
      return awaitIndex(run, messages, http);
    } catch (IOException e) {
      throw new ScenarioFailure("nothing can be found: " + e.getMessage());
    }
  }

  private static double awaitIndex(Run run, long messages, KeptHttp http) throws IOException {
    long began = 0;
    double first = 0;
    while (true) {
      http.get(search("anything", ""));
      double now = run.target().scrape().value("kodama_search_messages");
      if (now > 0 && began == 0) {
        began = System.nanoTime();
        first = now;
      }
      if (now >= messages) {
        return (now - first) / Math.max(1e-9, (System.nanoTime() - began) / 1e9);
      }
      run.say("indexed: %,.0f of %,d messages".formatted(now, messages));
      Run.pause(PAUSE);
    }
  }

  private static double tableBytes(Database database) {
    try (Connection connection = database.connect();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT pg_total_relation_size('messages')")) {
      row.next();
      return row.getDouble(1);
    } catch (SQLException e) {
      throw new IllegalStateException("the table cannot be measured: " + e.getMessage(), e);
    }
  }

  /** Returns the query generators, by term frequency. */
  private static Map<String, Supplier<String>> queries(LongHistory history) {
    SplittableRandom random = new SplittableRandom(SEED);
    Words words = new Words();
    Map<String, Supplier<String>> queries = new LinkedHashMap<>();
    queries.put("a number", () -> "" + 100 * random.nextLong(1, history.messages() / 100));
    queries.put("rare words", () -> words.word(0.7 + 0.3 * random.nextDouble()));
    queries.put("common words", () -> words.word(0.02 + 0.1 * random.nextDouble()));
    queries.put("the commonest", () -> words.word(0));
    queries.put("one kanji", () -> "会");
    queries.put(
        "two words",
        () -> words.word(0.1 * random.nextDouble()) + " " + words.word(random.nextDouble()));
    return queries;
  }

  private static void row(
      Run run,
      List<List<String>> rows,
      List<Figure> figures,
      Map.Entry<String, Supplier<String>> kind,
      String sort,
      Map<String, KeptHttp> readers)
      throws IOException {
    long nanos = Duration.ofSeconds(run.options().seconds().orElse(SECONDS)).toNanos() / 10;
    for (Map.Entry<String, KeptHttp> reader : readers.entrySet()) {
      run.say("looking for %s in %s".formatted(kind.getKey(), reader.getKey()));
      look(reader.getValue(), kind.getValue(), sort, nanos); // warm up the JIT and the page cache
      Histogram micros = look(reader.getValue(), kind.getValue(), sort, nanos);
      rows.add(
          List.of(
              kind.getKey(),
              sort,
              reader.getKey(),
              Numbers.text(micros.getTotalCount()),
              Numbers.text(ms(micros, 50)),
              Numbers.text(ms(micros, 99)),
              Numbers.text(ms(micros, 100))));
      if (reader.getKey().startsWith("500") && sort.equals("newest")) {
        String name = kind.getKey().replace(' ', '_') + "_p99";
        figures.add(Figure.less(name, kind.getKey() + " p99", ms(micros, 99), "ms"));
      }
    }
  }

  private static Histogram look(KeptHttp http, Supplier<String> query, String sort, long nanos)
      throws IOException {
    Histogram micros = new Histogram(3);
    long end = System.nanoTime() + nanos;
    for (long now = System.nanoTime();
        now < end || micros.getTotalCount() == 0;
        now = System.nanoTime()) {
      http.get(search(query.get(), "&sort=%s&limit=%d".formatted(sort, PAGE)));
      micros.recordValue((System.nanoTime() - now) / 1000);
    }
    return micros;
  }

  private static String search(String query, String more) {
    return "/api/v1/search?q=" + URLEncoder.encode(query, StandardCharsets.UTF_8) + more;
  }

  /** Measures the time until new messages are searchable while other users send. */
  private static Step found(Run run, KeptHttp http, Room room, List<Figure> figures) {
    int seconds = run.options().seconds().orElse(SECONDS);
    int users = run.options().users().orElse(USERS);
    int rate = run.options().rates().isEmpty() ? RATE : run.options().rates().getFirst();
    run.populate(users, Population.Plan.pairs(users));
    run.connectAll();
    run.warmUp(rate, seconds);
    try (ExecutorService other = Executors.newVirtualThreadPerTaskExecutor()) {
      long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
      CompletableFuture<Histogram> looking =
          CompletableFuture.supplyAsync(() -> sayAndLook(http, room, end), other);
      Step step = run.step(rate, seconds);
      Histogram soon = looking.join();
      for (int percentile : new int[] {50, 99}) {
        figures.add(
            Figure.less(
                "found_p" + percentile,
                "found after, p" + percentile + " beside " + rate + "/s",
                ms(soon, percentile),
                "ms"));
      }
      figures.add(Figure.less("delivered_p95", "messages meanwhile p95", step.delivered(95), "ms"));
      return step;
    }
  }

  private static Histogram sayAndLook(KeptHttp http, Room room, long end) {
    Histogram micros = new Histogram(3);
    try {
      while (System.nanoTime() < end || micros.getTotalCount() == 0) {
        String word = "w" + UUID.randomUUID().toString().replace("-", "");
        int status =
            http.post(
                "/api/v1/rooms/" + room.id() + "/messages",
                "{\"client_id\":\"%s\",\"content\":\"%s\"}".formatted(UUID.randomUUID(), word));
        if (status != 202) {
          throw new IOException("a message was answered " + status);
        }
        long acked = System.nanoTime();
        while (!new String(http.get(search(word, "")), StandardCharsets.UTF_8).contains(word)) {
          if (System.nanoTime() - acked > LONGEST.toNanos()) {
            throw new IOException("a message was not found within " + LONGEST);
          }
          Run.pause(POLL);
        }
        micros.recordValue((System.nanoTime() - acked) / 1000);
        Run.pause(PAUSE);
      }
      return micros;
    } catch (IOException e) {
      throw new ScenarioFailure("new messages cannot be found: " + e.getMessage());
    }
  }

  private static double ms(Histogram micros, double percentile) {
    return micros.getValueAtPercentile(percentile) / 1000.0;
  }
}
