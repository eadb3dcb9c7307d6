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
 * Offers four times the server's capacity for a minute and measures goodput and recovery.
 *
 * <p>A server that accepts everything responds late, repeats work and delivers less than it could.
 * A server that sheds load keeps its throughput and recovers as soon as the overload ends.
 */
public final class OverloadScenario implements Scenario {

  private static final int DEFAULT_USERS = 400;
  private static final int DEFAULT_SECONDS = 60;
  private static final int OVERLOAD_FACTOR = 4;
  private static final double RAMP_STEP_SECONDS = 3;
  private static final double MIN_GOODPUT_RATIO = 0.8;

  /** Each message is delivered to both users of a pair. */
  private static final int DELIVERIES_PER_MESSAGE = 2;

  @Override
  public ScenarioResult run(ScenarioContext run) {
    int users = run.options().users().orElse(DEFAULT_USERS);
    int seconds = run.options().seconds().orElse(DEFAULT_SECONDS);
    run.populate(users, Population.Plan.pairs(users));
    run.connectAll();
    String warmUp = run.warmUp(CapacityScenario.WARM_UP_RATE, seconds);
    double capacity = CapacityScenario.findMaxRate(run, RAMP_STEP_SECONDS);
    if (capacity == 0) {
      throw new ScenarioException("The server did not sustain the lowest rate.");
    }
    long memory = run.target().residentBytes();
    LatencyRecorder latencies = run.ledger().newLatencyRecorder();
    long delivered = run.ledger().completedDeliveries();
    CpuSnapshot before = run.target().cpu();
    long start = System.nanoTime();
    double goodput;
    CpuSnapshot after;
    boolean drained;
    QueueSampler sampler = new QueueSampler(run.target(), run.ledger());
    try (sampler) {
      CompletableFuture<Void> sending =
          LoadPacer.run(run.members(), OVERLOAD_FACTOR * capacity, seconds, run.ledger().sent());
      run.reportProgress(
          "%,.0f/s for %d s, %d times the capacity"
              .formatted(OVERLOAD_FACTOR * capacity, seconds, OVERLOAD_FACTOR));
      sending.join();
      double elapsedSeconds = (System.nanoTime() - start) / 1e9;
      goodput =
          (run.ledger().completedDeliveries() - delivered)
              / (DELIVERIES_PER_MESSAGE * elapsedSeconds);
      after = run.target().cpu();
      memory = run.target().residentBytes() - memory;
      run.reportProgress("retrying rejected messages until they are delivered");
      drained = run.awaitDrained();
    }
    double ackP99 = latencies.acks().getValueAtPercentile(99) / 1000.0;
    LoadStep recovery = run.runStep(capacity / 2, RAMP_STEP_SECONDS);
    double rejected =
        run.ledger().rejections().values().stream().mapToDouble(Long::doubleValue).sum();
    return new ScenarioResult(
        List.of(
            ResultMetric.maximized("capacity", "capacity", capacity, "messages/s"),
            ResultMetric.maximized(
                "goodput",
                "delivered at " + OVERLOAD_FACTOR + " times capacity",
                goodput,
                "messages/s"),
            ResultMetric.maximized(
                "goodput_share", "goodput", 100 * goodput / capacity, "% of capacity"),
            ResultMetric.minimized(
                "longest_queue", "longest queue", sampler.maxQueueLength(), "messages"),
            ResultMetric.minimized("memory", "memory growth", memory / 1048576.0, "MiB"),
            ResultMetric.minimized("refused", "rejected and retried", rejected, ""),
            ResultMetric.minimized("ack_p99", "ack p99 including retries", ackP99, "ms"),
            ResultMetric.minimized(
                "after_p99", "p99 after the overload", recovery.deliveryMillis(99), "ms"),
            ResultMetric.minimized(
                "generator_cores", "generator", after.generatorCores(before), "cores"),
            ResultMetric.minimized("server_cores", "server", after.serverCores(before), "cores")),
        List.of(),
        List.of(new Chart("Queue lengths", "seconds", "messages", false, sampler.series())),
        run.reconcile(),
        problems(drained, goodput / capacity),
        List.of(warmUp));
  }

  private static List<String> problems(boolean drained, double share) {
    return !drained
        ? List.of("some rejected messages were never delivered")
        : share < MIN_GOODPUT_RATIO
            ? List.of(
                "less than %.0f %% of capacity was delivered".formatted(100 * MIN_GOODPUT_RATIO))
            : List.of();
  }
}
