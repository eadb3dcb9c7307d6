package io.kodama.bench.scenario;

import io.kodama.bench.load.LatencyRecorder;
import io.kodama.bench.load.LoadPacer;
import io.kodama.bench.load.Population;
import io.kodama.bench.report.Chart;
import io.kodama.bench.report.ResultMetric;
import io.kodama.bench.target.CpuSnapshot;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Sends a burst far above the server's capacity and measures the time until the last message is
 * delivered. Each message is either acked, or rejected with {@code busy} and retried.
 */
public final class BurstScenario implements Scenario {

  private static final int DEFAULT_USERS = 400;
  private static final int DEFAULT_MESSAGES = 100_000;
  private static final double WARM_UP_RATE = 3000;

  /** By default, the warm-up lasts two seconds per this many messages in the burst. */
  private static final int WARM_UP_MESSAGES = 10_000;

  @Override
  public ScenarioResult run(ScenarioContext run) {
    int users = run.options().users().orElse(DEFAULT_USERS);
    int messages = run.options().messages().orElse(DEFAULT_MESSAGES);
    run.populate(users, Population.Plan.pairs(users));
    run.connectAll();
    String warmUp = run.warmUp(WARM_UP_RATE, messages / WARM_UP_MESSAGES);
    LatencyRecorder latencies = run.ledger().newLatencyRecorder();
    run.reportProgress("sending %,d messages at once".formatted(messages));
    QueueSampler sampler = new QueueSampler(run.target(), run.ledger());
    CpuSnapshot before = run.target().cpu();
    CpuSnapshot after;
    double seconds;
    boolean drained;
    try (sampler) {
      long start = System.nanoTime();
      CompletableFuture<Void> sending = LoadPacer.burst(run.members(), messages);
      sending.join();
      drained = run.awaitDrained();
      seconds = (System.nanoTime() - start) / 1e9;
      after = run.target().cpu();
    }
    double rejected =
        run.ledger().rejections().values().stream().mapToDouble(Long::doubleValue).sum();
    return new ScenarioResult(
        List.of(
            ResultMetric.minimized(
                "drain_seconds", "time to drain %,d messages".formatted(messages), seconds, "s"),
            ResultMetric.maximized("drain_rate", "drain rate", messages / seconds, "messages/s"),
            ResultMetric.minimized(
                "longest_queue", "longest queue", sampler.maxQueueLength(), "messages"),
            ResultMetric.minimized("refused", "rejected and retried", rejected, ""),
            ResultMetric.minimized(
                "ack_p99", "ack p99", latencies.acks().getValueAtPercentile(99) / 1000.0, "ms"),
            ResultMetric.minimized(
                "generator_cores", "generator", after.generatorCores(before), "cores"),
            ResultMetric.minimized("server_cores", "server", after.serverCores(before), "cores")),
        List.of(),
        List.of(new Chart("Queue lengths", "seconds", "messages", false, sampler.series())),
        run.reconcile(),
        drained ? List.of() : List.of("the burst did not drain"),
        List.of(warmUp));
  }
}
