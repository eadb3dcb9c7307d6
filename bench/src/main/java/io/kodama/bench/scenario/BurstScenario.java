package io.kodama.bench.scenario;

import io.kodama.bench.load.Pacer;
import io.kodama.bench.load.Population;
import io.kodama.bench.load.Tally;
import io.kodama.bench.report.Chart;
import io.kodama.bench.report.Figure;
import io.kodama.bench.target.Cpu;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Sends a burst far above the server's capacity and measures the time until the last message is
 * delivered. Each message is either acked, or rejected with {@code busy} and retried.
 */
public final class BurstScenario implements Scenario {

  private static final int USERS = 400;
  private static final int MESSAGES = 100_000;
  private static final double WARM_UP_RATE = 3000;

  /** By default, the warm-up lasts two seconds per this many messages in the burst. */
  private static final int WARM_UP_MESSAGES = 10_000;

  @Override
  public Outcome run(Run run) {
    int users = run.options().users().orElse(USERS);
    int messages = run.options().messages().orElse(MESSAGES);
    run.populate(users, Population.Plan.pairs(users));
    run.connectAll();
    String warmUp = run.warmUp(WARM_UP_RATE, messages / WARM_UP_MESSAGES);
    Tally tally = run.ledger().newTally();
    run.say("%,d messages at once".formatted(messages));
    Cpu before = run.target().cpu();
    QueueSampler sampler = new QueueSampler(run.target(), run.ledger());
    double seconds;
    boolean settled;
    try (sampler) {
      long start = System.nanoTime();
      CompletableFuture<Void> sending = Pacer.atOnce(run.members(), messages);
      sending.join();
      settled = run.settle();
      seconds = (System.nanoTime() - start) / 1e9;
    }
    Cpu after = run.target().cpu();
    double refused = run.ledger().refusals().values().stream().mapToDouble(Long::doubleValue).sum();
    return new Outcome(
        List.of(
            Figure.less("drain_seconds", messages + " messages drained in", seconds, "s"),
            Figure.more("drain_rate", "that is", messages / seconds, "messages/s"),
            Figure.less("longest_queue", "longest queue", sampler.longest(), "messages"),
            Figure.less("refused", "refused for now and repeated", refused, ""),
            Figure.less("ack_p99", "ack p99", tally.acks().getValueAtPercentile(99) / 1000.0, "ms"),
            Figure.less("generator_cores", "generator", after.generatorCores(before), "cores"),
            Figure.less("server_cores", "server", after.serverCores(before), "cores")),
        List.of(),
        List.of(new Chart("What waits where", "seconds", "messages", false, sampler.series())),
        run.reconcile(),
        settled ? List.of() : List.of("the burst did not drain"),
        List.of(warmUp));
  }
}
