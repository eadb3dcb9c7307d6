package io.kodama.bench.scenario;

import io.kodama.bench.load.Pacer;
import io.kodama.bench.load.Population;
import io.kodama.bench.load.Tally;
import io.kodama.bench.report.Chart;
import io.kodama.bench.report.Chart.Point;
import io.kodama.bench.report.Chart.Series;
import io.kodama.bench.report.Figure;
import io.kodama.bench.target.Cpu;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * Measures fan-out in one room with all users online: first the latency of single messages to the
 * last member, then deliveries per second in a burst.
 */
public final class FanoutScenario implements Scenario {

  private static final int USERS = 10_000;
  private static final int SINGLES = 100;
  private static final int WARM_UPS = 3;

  /** By default, the warm-up time grows in proportion to the room size divided by this number. */
  private static final int WARM_UP_USERS = 500;

  private static final int COPIES = 1_000_000;

  /**
   * Uses all cores: reading a delivery costs as much as writing it, so fewer loops would make the
   * generator the bottleneck.
   */
  @Override
  public int threads(int cores) {
    return cores;
  }

  @Override
  public Outcome run(Run run) {
    int users = run.options().users().orElse(USERS);
    int flood = run.options().messages().orElse(Math.max(10, COPIES / users));
    run.populate(users, Population.Plan.everybody(users));
    run.connectAll();
    List<String> problems = new ArrayList<>();
    int warmUp = run.warmUpSeconds(users / WARM_UP_USERS);
    long warm = System.nanoTime() + TimeUnit.SECONDS.toNanos(warmUp);
    for (int i = 0; i < WARM_UPS || System.nanoTime() < warm; i++) {
      Pacer.atOnce(run.members().subList(i % users, i % users + 1), 1).join();
      run.settle();
    }
    Histogram last = new Histogram(3);
    List<Point> points = new ArrayList<>();
    for (int i = 0; i < SINGLES; i++) {
      Tally tally = run.ledger().newTally();
      Pacer.atOnce(run.members().subList(i % users, i % users + 1), 1).join();
      if (!run.settle()) {
        problems.add("a message did not reach everybody");
      }
      long micros = tally.deliveries().getMaxValue();
      last.recordValue(micros);
      points.add(new Point(i + 1, micros / 1000.0));
      run.say("message %d reached all after %.1f ms".formatted(i + 1, micros / 1000.0));
    }
    run.say("%,d messages to %,d members at once".formatted(flood, users));
    Cpu before = run.target().cpu();
    run.ledger().newTally();
    long copiesBefore = run.ledger().copiesDelivered();
    long start = System.nanoTime();
    Pacer.atOnce(run.members(), flood).join();
    if (!run.settle()) {
      problems.add("the flood did not reach everybody");
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    double copies = run.ledger().copiesDelivered() - copiesBefore;
    Cpu after = run.target().cpu();
    return new Outcome(
        List.of(
            Figure.more("members", "members online", users, ""),
            Figure.less("last_p50", "to the last member, p50", ms(last, 50), "ms"),
            Figure.less("last_p99", "to the last member, p99", ms(last, 99), "ms"),
            Figure.more("deliveries", "deliveries", copies / seconds, "/s"),
            Figure.less("generator_cores", "generator", after.generatorCores(before), "cores"),
            Figure.less("server_cores", "server", after.serverCores(before), "cores")),
        List.of(),
        List.of(
            new Chart(
                "One message until the last member has it",
                "message",
                "ms",
                false,
                List.of(new Series("last member", points)))),
        run.reconcile(),
        problems,
        List.of(
            "Before anything that counts: one message after the other for %d s."
                .formatted(warmUp)));
  }

  private static double ms(Histogram micros, double percentile) {
    return micros.getValueAtPercentile(percentile) / 1000.0;
  }
}
