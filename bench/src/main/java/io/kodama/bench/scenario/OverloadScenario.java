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
 * Offers four times the server's capacity for a minute and measures goodput and recovery.
 *
 * <p>A server that accepts everything responds late, repeats work and delivers less than it could.
 * A server that sheds load keeps its throughput and recovers as soon as the overload ends.
 */
public final class OverloadScenario implements Scenario {

  private static final int USERS = 400;
  private static final int SECONDS = 60;
  private static final int TIMES = 4;
  private static final double CLIMB_SECONDS = 3;
  private static final double LEAST_GOODPUT = 0.8;

  /** Each message is delivered to both users of a pair. */
  private static final int COPIES = 2;

  @Override
  public Outcome run(Run run) {
    int users = run.options().users().orElse(USERS);
    int seconds = run.options().seconds().orElse(SECONDS);
    run.populate(users, Population.Plan.pairs(users));
    run.connectAll();
    String warmUp = run.warmUp(CapacityScenario.WARM_UP_RATE, seconds);
    double capacity = CapacityScenario.climb(run, CLIMB_SECONDS);
    if (capacity == 0) {
      throw new ScenarioFailure("not even the lowest rate was held");
    }
    long memory = run.target().residentBytes();
    Tally tally = run.ledger().newTally();
    long delivered = run.ledger().copiesDelivered();
    Cpu before = run.target().cpu();
    long start = System.nanoTime();
    double goodput;
    Cpu after;
    boolean settled;
    QueueSampler sampler = new QueueSampler(run.target(), run.ledger());
    try (sampler) {
      CompletableFuture<Void> sending =
          Pacer.run(run.members(), TIMES * capacity, seconds, run.ledger().sent());
      run.say(
          "%,.0f/s for %d s, %d times what it can take"
              .formatted(TIMES * capacity, seconds, TIMES));
      sending.join();
      double took = (System.nanoTime() - start) / 1e9;
      goodput = (run.ledger().copiesDelivered() - delivered) / (COPIES * took);
      after = run.target().cpu();
      memory = run.target().residentBytes() - memory;
      run.say("what was refused is repeated until it is delivered");
      settled = run.settle();
    }
    double ackP99 = tally.acks().getValueAtPercentile(99) / 1000.0;
    Step afterwards = run.step(capacity / 2, CLIMB_SECONDS);
    double refused = run.ledger().refusals().values().stream().mapToDouble(Long::doubleValue).sum();
    return new Outcome(
        List.of(
            Figure.more("capacity", "what it can take", capacity, "messages/s"),
            Figure.more("goodput", TIMES + " times that; delivered", goodput, "messages/s"),
            Figure.more("goodput_share", "that is", 100 * goodput / capacity, "% of capacity"),
            Figure.less("longest_queue", "longest queue", sampler.longest(), "messages"),
            Figure.less("memory", "memory grew by", memory / 1048576.0, "MiB"),
            Figure.less("refused", "refused for now and repeated", refused, ""),
            Figure.less("ack_p99", "ack p99, repeats included", ackP99, "ms"),
            Figure.less("after_p99", "p99 right after", afterwards.delivered(99), "ms"),
            Figure.less("generator_cores", "generator", after.generatorCores(before), "cores"),
            Figure.less("server_cores", "server", after.serverCores(before), "cores")),
        List.of(),
        List.of(new Chart("What waits where", "seconds", "messages", false, sampler.series())),
        run.reconcile(),
        problems(settled, goodput / capacity),
        List.of(warmUp));
  }

  private static List<String> problems(boolean settled, double share) {
    return !settled
        ? List.of("what was refused was not delivered in the end")
        : share < LEAST_GOODPUT
            ? List.of("less than %.0f %% of capacity was delivered".formatted(100 * LEAST_GOODPUT))
            : List.of();
  }
}
