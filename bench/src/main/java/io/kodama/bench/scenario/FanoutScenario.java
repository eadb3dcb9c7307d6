package io.kodama.bench.scenario;

import io.kodama.bench.load.LatencyRecorder;
import io.kodama.bench.load.LoadPacer;
import io.kodama.bench.load.Population;
import io.kodama.bench.report.Chart;
import io.kodama.bench.report.Chart.Point;
import io.kodama.bench.report.Chart.Series;
import io.kodama.bench.report.ResultMetric;
import io.kodama.bench.target.CpuSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * Measures fan-out in one room with all users online: first the latency of single messages to the
 * last member, then deliveries per second in a burst.
 */
public final class FanoutScenario implements Scenario {

  private static final int DEFAULT_USERS = 10_000;
  private static final int LATENCY_SAMPLES = 100;
  private static final int MIN_WARM_UP_MESSAGES = 3;

  /** By default, the warm-up time grows in proportion to the room size divided by this number. */
  private static final int WARM_UP_USERS = 500;

  private static final int BURST_DELIVERIES = 1_000_000;

  /**
   * Uses all cores: reading a delivery costs as much as writing it, so fewer loops would make the
   * generator the bottleneck.
   */
  @Override
  public int defaultThreads(int cores) {
    return cores;
  }

  @Override
  public ScenarioResult run(ScenarioContext run) {
    int users = run.options().users().orElse(DEFAULT_USERS);
    int burstSize = run.options().messages().orElse(Math.max(10, BURST_DELIVERIES / users));
    run.populate(users, Population.Plan.singleRoom(users));
    run.connectAll();
    List<String> problems = new ArrayList<>();
    int warmUp = run.warmUpSeconds(users / WARM_UP_USERS);
    long warmUpDeadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(warmUp);
    for (int i = 0; i < MIN_WARM_UP_MESSAGES || System.nanoTime() < warmUpDeadline; i++) {
      LoadPacer.burst(run.members().subList(i % users, i % users + 1), 1).join();
      run.awaitDrained();
    }
    Histogram last = new Histogram(3);
    List<Point> points = new ArrayList<>();
    for (int i = 0; i < LATENCY_SAMPLES; i++) {
      LatencyRecorder latencies = run.ledger().newLatencyRecorder();
      LoadPacer.burst(run.members().subList(i % users, i % users + 1), 1).join();
      if (!run.awaitDrained()) {
        problems.add("a message was not delivered to all members");
      }
      long micros = latencies.deliveries().getMaxValue();
      last.recordValue(micros);
      points.add(new Point(i + 1, micros / 1000.0));
      run.reportProgress(
          "message %d reached all members after %.1f ms".formatted(i + 1, micros / 1000.0));
    }
    run.reportProgress("%,d messages to %,d members at once".formatted(burstSize, users));
    CpuSnapshot before = run.target().cpu();
    run.ledger().newLatencyRecorder();
    long deliveredBefore = run.ledger().completedDeliveries();
    long start = System.nanoTime();
    LoadPacer.burst(run.members(), burstSize).join();
    if (!run.awaitDrained()) {
      problems.add("the burst was not delivered to all members");
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    double delivered = run.ledger().completedDeliveries() - deliveredBefore;
    CpuSnapshot after = run.target().cpu();
    return new ScenarioResult(
        List.of(
            ResultMetric.maximized("members", "members online", users, ""),
            ResultMetric.minimized("last_p50", "last delivery, p50", ms(last, 50), "ms"),
            ResultMetric.minimized("last_p99", "last delivery, p99", ms(last, 99), "ms"),
            ResultMetric.maximized("deliveries", "deliveries", delivered / seconds, "/s"),
            ResultMetric.minimized(
                "generator_cores", "generator", after.generatorCores(before), "cores"),
            ResultMetric.minimized("server_cores", "server", after.serverCores(before), "cores")),
        List.of(),
        List.of(
            new Chart(
                "Time to deliver one message to all members",
                "message",
                "ms",
                false,
                List.of(new Series("last member", points)))),
        run.reconcile(),
        problems,
        List.of("Warm-up: one message at a time for %d s.".formatted(warmUp)));
  }

  private static double ms(Histogram micros, double percentile) {
    return micros.getValueAtPercentile(percentile) / 1000.0;
  }
}
