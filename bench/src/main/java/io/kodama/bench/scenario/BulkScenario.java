package io.kodama.bench.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.bench.bulk.AdminCommands;
import io.kodama.bench.bulk.SlackExportGenerator;
import io.kodama.bench.load.Population;
import io.kodama.bench.report.ResultMetric;
import io.kodama.bench.wire.KeepAliveHttpClient;
import io.kodama.local.ClusterComponent;
import io.kodama.local.KodamaProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.stream.DoubleStream;

/**
 * Imports a generated Slack export, and times search indexing, usage statistics, exports, a backup
 * and a restore while users chat.
 */
public record BulkScenario(InstantSource clock) implements Scenario {

  private static final int DEFAULT_MESSAGES = 1_000_000;
  private static final int DEFAULT_USERS = 20;
  private static final int DEFAULT_RATE = 50;
  private static final int WARM_UP_STEP_SECONDS = 5;
  private static final int USAGE_REQUESTS = 40;
  private static final long SEED = 1;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(2);
  private static final ObjectMapper JSON = new ObjectMapper();

  @Override
  public ScenarioResult run(ScenarioContext run) {
    List<ClusterComponent> servers = run.target().servers();
    if (servers.size() != 1 || !(servers.getFirst() instanceof KodamaProcess server)) {
      throw new ScenarioException("The bulk scenario requires --embedded.");
    }
    try {
      Path folder = Files.createDirectory(server.folder().resolve("bulk"));
      LocalDate today = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
      return new Run(run, new AdminCommands(server, folder), today).measure();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public List<String> methodNotes() {
    return List.of(
        "A pass is the time of unzip -p export.zip | gzip >/dev/null on the idle machine.",
        "The commands run beside the server, with %s. Their times include the start of the JVM."
            .formatted(AdminCommands.MAX_HEAP),
        "Indexing is timed from the end of the import, while no user searches. The server restarts"
            + " when half of the messages are indexed, so the next step's p95 includes the reconnects.",
        "Memory is the peak resident set, without PostgreSQL.");
  }

  /** The state of one run. */
  private static final class Run {

    private final ScenarioContext run;
    private final AdminCommands commands;
    private final LocalDate today;
    private final int messages;
    private final int rate;
    private final SlackExportGenerator export;
    private final List<String> problems = new CopyOnWriteArrayList<>();

    Run(ScenarioContext run, AdminCommands commands, LocalDate today) {
      this.run = run;
      this.commands = commands;
      this.today = today;
      this.messages = run.options().messages().orElse(DEFAULT_MESSAGES);
      this.rate = run.options().rates().stream().findFirst().orElse(DEFAULT_RATE);
      this.export = new SlackExportGenerator(messages, today.minusDays(1), SEED);
    }

    ScenarioResult measure() throws IOException {
      Path zip = commands.folder().resolve("slack.zip");
      run.reportProgress("generating an export of %,d messages".formatted(messages));
      export.write(zip);
      var steps = new BulkSteps(run, commands, rate, BulkSteps.time(() -> commands.pass(zip)));
      int users = run.options().users().orElse(DEFAULT_USERS);
      run.populate(users, Population.Plan.pairs(users));
      run.connectAll();
      String warmUp = run.warmUp(rate, WARM_UP_STEP_SECONDS);

      steps.measure("import", "import", () -> expect("import", commands.importFile(zip), messages));
      measureIndexing(steps);
      List<Double> usageMillis = new CopyOnWriteArrayList<>();
      steps.measure("usage_complete", "usage statistics complete", () -> awaitUsage(usageMillis));
      double usageP95 =
          DoubleStream.generate(() -> 1000 * BulkSteps.time(this::getUsage))
              .limit(USAGE_REQUESTS)
              .sorted()
              .toArray()[USAGE_REQUESTS * 95 / 100 - 1];
      steps.measure(
          "import_again",
          "the same import again",
          () -> expect("second import", commands.importFile(zip), 0));
      measureExports(steps);
      measureBackup(steps);

      List<ResultMetric> metrics = new ArrayList<>(steps.metrics());
      metrics.add(
          ResultMetric.minimized(
              "usage_first", "first usage request", usageMillis.getFirst(), "ms"));
      metrics.add(ResultMetric.minimized("usage_p95", "later usage requests, p95", usageP95, "ms"));
      expect("search index", awaitIndexed(this::allMessages), allMessages());
      return new ScenarioResult(
          metrics, List.of(steps.table()), List.of(), run.reconcile(), problems, List.of(warmUp));
    }

    private void measureIndexing(BulkSteps steps) {
      long total = allMessages();
      double first =
          BulkSteps.time(
              () -> steps.measure("half", "half indexed", () -> awaitIndexed(() -> total / 2)));
      long before = indexed();
      double restart = BulkSteps.time(run.target()::restart);
      if (indexed() < before) {
        problems.add("the restart lost indexed messages");
      }
      // The index also counts the chat messages, and is up to two seconds behind them.
      double second =
          BulkSteps.time(
              () ->
                  steps.measure(
                      "rest",
                      "the rest indexed",
                      () -> awaitIndexed(() -> Math.max(total, allMessages() - 2L * rate))));
      steps.addTotal("searchable", "searchable, without the restart", first + second);
      steps.addTotal("searchable_restart", "searchable, with it", first + restart + second);
    }

    private void measureExports(BulkSteps steps) {
      for (String format : List.of("Kodama", "Mattermost", "HTML")) {
        String name = format.toLowerCase(Locale.ROOT);
        long before = allMessages();
        steps.measure(
            "export_" + name,
            format + " export",
            () -> expectSince(format + " export", commands.export("--format=" + name), before));
      }
      int size = export.largestChannelSize();
      String option = "--room=" + SlackExportGenerator.LARGEST_CHANNEL;
      steps.measure(
          "export_room",
          "export of a room of %,d".formatted(size),
          () -> expect("room export", commands.export(option), size));
    }

    private void measureBackup(BulkSteps steps) {
      long before = allMessages();
      steps.measure("backup", "backup", commands::backUp);
      steps.measure("restore", "restore", () -> expectSince("backup", commands.restore(), before));
    }

    private long allMessages() {
      return (long) messages + run.ledger().sent();
    }

    private long indexed() {
      return (long) run.target().scrape().value("kodama_search_messages");
    }

    /** Returns the size of the index. Sends no search, which would prioritize indexing. */
    private long awaitIndexed(LongSupplier target) {
      long count = indexed();
      long deadline = System.nanoTime() + STALL_TIMEOUT.toNanos();
      while (count < target.getAsLong()) {
        ScenarioContext.pause(POLL_INTERVAL);
        long previous = count;
        count = indexed();
        if (count > previous) {
          deadline = System.nanoTime() + STALL_TIMEOUT.toNanos();
        } else if (System.nanoTime() - deadline > 0) {
          throw new ScenarioException("Indexing stopped at %,d messages.".formatted(count));
        }
      }
      return count;
    }

    /** Repeats the request until its figures are complete, and compares them with the export. */
    private void awaitUsage(List<Double> millis) {
      while (true) {
        long start = System.nanoTime();
        JsonNode usage = getUsage();
        millis.add((System.nanoTime() - start) / 1e6);
        if (usage.path("complete").asBoolean()) {
          for (JsonNode day : usage.path("days")) {
            LocalDate date = LocalDate.parse(day.path("date").asText());
            if (date.isBefore(today)) {
              expect("usage of " + date, day.path("messages").asLong(), export.messagesOn(date));
            }
          }
          return;
        }
        ScenarioContext.pause(POLL_INTERVAL);
      }
    }

    private JsonNode getUsage() {
      try (var http = new KeepAliveHttpClient(run.target().apiUri(), run.target().apiKey())) {
        return JSON.readTree(http.get("/api/v1/admin/usage?days=366"));
      } catch (IOException e) {
        throw new ScenarioException("The usage request failed: " + e.getMessage());
      }
    }

    private void expect(String what, long count, long expected) {
      if (count != expected) {
        problems.add("the %s has %,d messages instead of %,d".formatted(what, count, expected));
      }
    }

    /** Accepts any number of the chat messages that were sent since an earlier total. */
    private void expectSince(String what, long count, long before) {
      expect(what, count, Math.clamp(count, before, allMessages()));
    }
  }
}
