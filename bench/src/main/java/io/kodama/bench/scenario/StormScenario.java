package io.kodama.bench.scenario;

import io.kodama.bench.load.Member;
import io.kodama.bench.load.Pacer;
import io.kodama.bench.load.Population;
import io.kodama.bench.report.Chart;
import io.kodama.bench.report.Chart.Point;
import io.kodama.bench.report.Chart.Series;
import io.kodama.bench.report.Figure;
import io.kodama.local.Part;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Kills the process that holds the connections while messages flow, and verifies that all clients
 * reconnect without loss.
 *
 * <p>In a cluster, one gateway is killed and the others take over its clients. An embedded server
 * is killed with its database and restarted.
 */
public final class StormScenario implements Scenario {

  private static final int USERS = 2000;
  private static final int SECONDS = 20;
  private static final double RATE = 200;
  private static final Duration BEFORE = Duration.ofSeconds(2);
  private static final Duration LONGEST = Duration.ofMinutes(2);
  private static final Duration POLL = Duration.ofMillis(5);

  @Override
  public Outcome run(Run run) {
    int users = run.options().users().orElse(USERS);
    int seconds = run.options().seconds().orElse(SECONDS);
    double rate = run.options().rates().isEmpty() ? RATE : run.options().rates().getFirst();
    List<Part> holders = run.target().connectionHolders();
    if (holders.isEmpty()) {
      throw new ScenarioFailure("storm kills a server, so it needs one that it starts itself");
    }
    run.populate(users, Population.Plan.pairs(users));
    run.connectAll();
    CompletableFuture<Void> sending = Pacer.run(run.members(), rate, seconds, users);
    Run.pause(BEFORE);
    Part victim = holders.getFirst();
    run.say("killing " + victim.name());
    long killed = System.nanoTime();
    victim.kill();
    long lost = awaitLoss(run, killed);
    if (holders.size() == 1) {
      victim.start();
    }
    boolean back = awaitAll(run, killed);
    sending.join();
    boolean settled = run.settle();
    List<Double> resumed =
        run.members().stream()
            .filter(member -> member.welcomedNanos() > killed)
            .map(member -> (member.welcomedNanos() - killed) / 1e9)
            .sorted()
            .toList();
    List<String> problems = new ArrayList<>();
    if (!back) {
      problems.add("not everybody came back in " + LONGEST.toSeconds() + " s");
    }
    if (!settled) {
      problems.add("not everything was delivered after the kill");
    }
    return new Outcome(
        List.of(
            Figure.more("lost", "connections lost", (double) Math.max(lost, resumed.size()), ""),
            Figure.less("resumed_half", "half resumed after", at(resumed, 0.5), "s"),
            Figure.less("resumed_all", "all resumed after", at(resumed, 1), "s")),
        List.of(),
        List.of(
            new Chart(
                "Connections that are back",
                "seconds since the kill",
                "connections",
                false,
                List.of(new Series("resumed", curve(resumed))))),
        run.reconcile(),
        problems);
  }

  /** Waits one second for clients to detect the loss and returns the peak number offline. */
  private static long awaitLoss(Run run, long since) {
    long most = 0;
    while (System.nanoTime() - since < Duration.ofSeconds(1).toNanos()) {
      most = Math.max(most, run.members().stream().filter(member -> !member.online()).count());
      Run.pause(POLL);
    }
    return most;
  }

  private static boolean awaitAll(Run run, long since) {
    while (System.nanoTime() - since < LONGEST.toNanos()) {
      long away = run.members().stream().filter(member -> !member.online()).count();
      if (away == 0) {
        return true;
      }
      run.say("%,d connections still away".formatted(away));
      Run.pause(Duration.ofMillis(50));
    }
    return run.members().stream().allMatch(Member::online);
  }

  private static double at(List<Double> sorted, double share) {
    return sorted.isEmpty()
        ? Double.NaN
        : sorted.get(Math.max(0, (int) Math.ceil(share * sorted.size()) - 1));
  }

  private static List<Point> curve(List<Double> sorted) {
    List<Point> points = new ArrayList<>();
    points.add(new Point(0, 0));
    int every = Math.max(1, sorted.size() / 200);
    for (int i = 0; i < sorted.size(); i += every) {
      points.add(new Point(sorted.get(i), i + 1));
    }
    if (!sorted.isEmpty()) {
      points.add(new Point(sorted.getLast(), sorted.size()));
    }
    return points;
  }
}
