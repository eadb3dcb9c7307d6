package io.kodama.bench.scenario;

import io.kodama.bench.history.HistoryPageReader;
import io.kodama.bench.history.HistoryPageVerifier;
import io.kodama.bench.history.SyntheticHistory;
import io.kodama.bench.load.Population;
import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.report.NumberFormats;
import io.kodama.bench.report.ReportTable;
import io.kodama.bench.report.ResultMetric;
import io.kodama.bench.target.CpuSnapshot;
import io.kodama.bench.target.MetricsSnapshot;
import io.kodama.bench.target.TargetDatabase;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Measures sequential HTTP reads of 50-message history pages from a large room, at random positions
 * and at the newest end. The history is bulk-loaded into the database of a server that the tool
 * started.
 */
public final class HistoryScenario implements Scenario {

  private static final int DEFAULT_MESSAGES = 1_000_000;
  private static final int MIN_MESSAGES = 1000;
  private static final int DEFAULT_SECONDS = 15;
  private static final int DEFAULT_USERS = 20;
  private static final int ROOMS = 100;
  private static final int PAGE_SIZE = 50;
  private static final long MAX_CHANGED_BEFORE_MIGRATION = 100_000;
  private static final long SEED = 7;
  private static final String SERVER_HISTOGRAM = "kodama_history_page_seconds";

  @Override
  public ScenarioResult run(ScenarioContext run) {
    TargetDatabase database = run.database();
    if (run.options().messages().orElse(DEFAULT_MESSAGES) < MIN_MESSAGES) {
      throw new ScenarioException(
          "The history scenario requires at least %,d messages.".formatted(MIN_MESSAGES));
    }
    int users = run.options().users().orElse(DEFAULT_USERS);
    int rooms = run.options().oneRoom() ? 1 : ROOMS;
    run.populate(users, IntStream.range(0, rooms).mapToObj(i -> allUsers(users)).toList());
    SyntheticHistory history = history(run);
    double fillSeconds = populate(run, history, database);
    Optional<Runnable> migration = run.target().historyMigration();
    migration.ifPresent(_ -> history.addChanges(database, changedBeforeMigration(history)));
    List<ResultMetric> migrationMetrics =
        migration.map(task -> List.of(migrate(run, history, task))).orElse(List.of());
    return measure(run, history, database, fillSeconds, migrationMetrics);
  }

  /**
   * Returns how many messages are changed before a migration. Only the start of the room is
   * changed.
   */
  private static long changedBeforeMigration(SyntheticHistory history) {
    return Math.min(MAX_CHANGED_BEFORE_MIGRATION, history.largeRoomMessages() / 2);
  }

  /**
   * Returns a supplier of random positions in the given {@code seq} range, each preceded by a full
   * page.
   */
  private static Supplier<@Nullable Long> randomPositions(
      SplittableRandom random, long after, long upTo) {
    return () -> random.nextLong(Math.min(after + PAGE_SIZE, upTo), upTo + 1) + 1;
  }

  private static int[] allUsers(int users) {
    return Population.Plan.singleRoom(users).getFirst();
  }

  private static SyntheticHistory history(ScenarioContext run) {
    List<Long> rooms = run.rooms().stream().map(room -> Long.valueOf(room.id())).toList();
    return new SyntheticHistory(
        rooms.getFirst(),
        rooms.subList(1, rooms.size()),
        run.members().stream().map(member -> Long.valueOf(member.userId())).toList(),
        run.options().messages().orElse(DEFAULT_MESSAGES),
        run.options().contentChars(),
        List.of());
  }

  private static double populate(
      ScenarioContext run, SyntheticHistory history, TargetDatabase database) {
    long start = System.nanoTime();
    history.populate(
        database,
        now ->
            run.reportProgress(
                "writing history: %,d of %,d messages".formatted(now, history.messages())));
    double seconds = (System.nanoTime() - start) / 1e9;
    run.reportProgress("%,d messages written in %.0f s%n".formatted(history.messages(), seconds));
    return seconds;
  }

  private static ResultMetric migrate(
      ScenarioContext run, SyntheticHistory history, Runnable migration) {
    run.reportProgress("migrating the history to the server's message store");
    long start = System.nanoTime();
    migration.run();
    double perSecond = history.messages() / ((System.nanoTime() - start) / 1e9);
    return ResultMetric.maximized(
        "moved", "migrated by kodama history move", perSecond, "messages/s");
  }

  /**
   * @param migrationMetrics the migration metric, or empty if history was not migrated
   */
  private ScenarioResult measure(
      ScenarioContext run,
      SyntheticHistory history,
      TargetDatabase database,
      double fillSeconds,
      List<ResultMetric> migrationMetrics) {
    int seconds = run.options().seconds().orElse(DEFAULT_SECONDS);
    HistoryPageVerifier verifier = new HistoryPageVerifier(history, PAGE_SIZE);
    SplittableRandom random = new SplittableRandom(SEED);
    long end = history.largeRoomMessages();
    long changedUpTo = migrationMetrics.isEmpty() ? end : changedBeforeMigration(history);
    Supplier<@Nullable Long> anywhere =
        randomPositions(random, migrationMetrics.isEmpty() ? 0 : changedUpTo, end);
    Supplier<@Nullable Long> amongChanged = randomPositions(random, 0, changedUpTo);
    URI api = run.target().apis().getFirst();
    try (HistoryPageReader reader = new HistoryPageReader(api, run.members().getFirst().token())) {
      int warmUp = run.warmUpSeconds(seconds);
      readPages(run, reader, verifier, anywhere, warmUp, "warming up");
      MetricsSnapshot before = run.target().scrape();
      CpuSnapshot cpuBefore = run.target().cpu();
      Histogram randomPages = readPages(run, reader, verifier, anywhere, seconds, "random pages");
      CpuSnapshot cpuAfter = run.target().cpu();
      MetricsSnapshot after = run.target().scrape();
      Histogram newest = readPages(run, reader, verifier, () -> null, seconds, "newest pages");
      if (migrationMetrics.isEmpty()) {
        run.reportProgress("adding edits, replies and reactions");
        history.addChanges(database, changedUpTo);
      }
      readPages(run, reader, verifier, amongChanged, warmUp, "warming up");
      Histogram changed =
          readPages(run, reader, verifier, amongChanged, seconds, "changed messages");
      List<ResultMetric> metrics = new ArrayList<>(migrationMetrics);
      metrics.add(ResultMetric.maximized("messages", "messages", (double) history.messages(), ""));
      metrics.add(
          ResultMetric.maximized("room", "room size", (double) history.largeRoomMessages(), ""));
      addPercentiles(metrics, "random", "random page", randomPages);
      addPercentiles(metrics, "newest", "newest page", newest);
      addPercentiles(metrics, "changed", "page of changed messages", changed);
      double inServer = 1000 * after.quantileSince(before, SERVER_HISTOGRAM, 0.99);
      if (!Double.isNaN(inServer)) {
        metrics.add(
            ResultMetric.minimized("server_p99", "random page p99, server side", inServer, "ms"));
      }
      metrics.add(ResultMetric.minimized("fill_seconds", "fill time", fillSeconds, "s"));
      metrics.add(
          ResultMetric.minimized(
              "generator_cores", "generator", cpuAfter.generatorCores(cpuBefore), "cores"));
      metrics.add(
          ResultMetric.minimized(
              "server_cores", "server", cpuAfter.serverCores(cpuBefore), "cores"));
      return new ScenarioResult(
          metrics,
          List.of(table(randomPages, newest, changed)),
          List.of(),
          toReconciliation(
              verifier,
              randomPages.getTotalCount() + newest.getTotalCount() + changed.getTotalCount()),
          List.of(),
          List.of(
              "The messages were written directly to the store, and the table was then vacuumed."
                  + " The measured room has every tenth message, or all of them with --one-room. No"
                  + " messages were sent. Instead, each page was checked to contain exactly the"
                  + " expected messages.",
              "With reactions and threads: two in three messages have reactions, one in ten starts"
                  + " a thread, and one in twenty is edited.",
              "Times are measured by the client, which reads one page at a time over one keep-alive"
                  + " connection. Server-side times are lower."));
    } catch (IOException e) {
      throw new ScenarioException("Failed to read a page: " + e.getMessage());
    }
  }

  private static Histogram readPages(
      ScenarioContext run,
      HistoryPageReader reader,
      HistoryPageVerifier verifier,
      Supplier<@Nullable Long> position,
      double seconds,
      String label)
      throws IOException {
    Histogram micros = new Histogram(3);
    String room = run.rooms().getFirst().id();
    long end = System.nanoTime() + (long) (seconds * 1e9);
    long lastReportNanos = 0;
    for (long now = System.nanoTime();
        now < end || micros.getTotalCount() == 0;
        now = System.nanoTime()) {
      Long before = position.get();
      long start = System.nanoTime();
      byte[] body = reader.fetchPage(room, before, PAGE_SIZE);
      micros.recordValue((System.nanoTime() - start) / 1000);
      verifier.verify(body, before);
      if (now - lastReportNanos > 500_000_000) {
        lastReportNanos = now;
        run.reportProgress(
            "%s: %,d pages, p99 %.2f ms".formatted(label, micros.getTotalCount(), ms(micros, 99)));
      }
    }
    return micros;
  }

  private static double ms(Histogram micros, double percentile) {
    return micros.getValueAtPercentile(percentile) / 1000.0;
  }

  private static void addPercentiles(
      List<ResultMetric> metrics, String name, String label, Histogram micros) {
    for (int percentile : new int[] {50, 95, 99}) {
      metrics.add(
          ResultMetric.minimized(
              name + "_p" + percentile, label + " p" + percentile, ms(micros, percentile), "ms"));
    }
  }

  private static ReportTable table(Histogram randomPages, Histogram newest, Histogram changed) {
    List<List<String>> rows =
        List.of(
            row("random pages", randomPages),
            row("newest", newest),
            row("random pages with reactions and threads", changed));
    return new ReportTable(
        "Client-side latency for pages of %d messages, ms".formatted(PAGE_SIZE),
        List.of("", "pages", "p50", "p95", "p99", "p99.9", "max"),
        rows);
  }

  private static List<String> row(String name, Histogram micros) {
    List<String> row = new ArrayList<>(List.of(name, NumberFormats.format(micros.getTotalCount())));
    for (double percentile : new double[] {50, 95, 99, 99.9, 100}) {
      row.add(NumberFormats.format(ms(micros, percentile)));
    }
    return row;
  }

  private static Reconciliation toReconciliation(HistoryPageVerifier verifier, long pages) {
    return new Reconciliation(
        0,
        0,
        verifier.messages(),
        0,
        0,
        Map.of(),
        Map.of("pages measured", pages),
        verifier.problems());
  }
}
