package io.kodama.bench.scenario;

import io.kodama.bench.bulk.AdminCommands;
import io.kodama.bench.report.NumberFormats;
import io.kodama.bench.report.ReportTable;
import io.kodama.bench.report.ResultMetric;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.HdrHistogram.Histogram;

/** Times the steps of {@link BulkScenario} under a light chat load. Call from one thread. */
final class BulkSteps {

  private static final double SLICE_SECONDS = 0.5;

  private static final List<String> COLUMNS =
      List.of("", "seconds", "passes", "command MB", "server MB", "messages p95 ms");

  private final ScenarioContext run;
  private final AdminCommands commands;
  private final int rate;
  private final double passSeconds;
  private final List<ResultMetric> metrics = new ArrayList<>();
  private final List<List<String>> rows = new ArrayList<>();

  /**
   * @param rate the chat messages per second
   */
  BulkSteps(ScenarioContext run, AdminCommands commands, int rate, double passSeconds) {
    this.run = run;
    this.commands = commands;
    this.rate = rate;
    this.passSeconds = passSeconds;
    metrics.add(ResultMetric.minimized("pass", "one pass", passSeconds, "s"));
  }

  /** Returns how many seconds the work takes. */
  static double time(Runnable work) {
    long start = System.nanoTime();
    work.run();
    return (System.nanoTime() - start) / 1e9;
  }

  /** Runs work on another thread while users chat, and records its time and memory. */
  void measure(String name, String label, Runnable work) {
    run.reportProgress(label + "\n");
    Histogram deliveries = new Histogram(3);
    try (var server = new PeakMemorySampler(run.target());
        var command = new PeakMemorySampler(commands::residentBytes)) {
      CompletableFuture<Double> seconds =
          CompletableFuture.supplyAsync(() -> time(work), Thread::startVirtualThread);
      do {
        deliveries.add(run.runStep(rate, SLICE_SECONDS).latencies().deliveries());
      } while (!seconds.isDone());
      add(
          name,
          label,
          seconds.join(),
          NumberFormats.format(command.peakMegabytes()),
          NumberFormats.format(server.peakMegabytes()),
          NumberFormats.format(deliveries.getValueAtPercentile(95) / 1000.0));
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** Records a time that spans several steps. */
  void addTotal(String name, String label, double seconds) {
    add(name, label, seconds, "", "", "");
  }

  private void add(
      String name, String label, double seconds, String command, String server, String p95) {
    double passes = seconds / passSeconds;
    metrics.add(ResultMetric.minimized(name, label, passes, "passes"));
    rows.add(
        List.of(
            label,
            NumberFormats.format(seconds),
            NumberFormats.format(passes),
            command,
            server,
            p95));
  }

  List<ResultMetric> metrics() {
    return List.copyOf(metrics);
  }

  ReportTable table() {
    return new ReportTable("Bulk work beside %,d messages/s".formatted(rate), COLUMNS, rows);
  }
}
