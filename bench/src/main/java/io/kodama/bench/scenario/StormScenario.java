package io.kodama.bench.scenario;

import io.kodama.bench.load.LoadPacer;
import io.kodama.bench.load.Population;
import io.kodama.bench.load.SimulatedUser;
import io.kodama.bench.report.Chart;
import io.kodama.bench.report.Chart.Point;
import io.kodama.bench.report.Chart.Series;
import io.kodama.bench.report.ResultMetric;
import io.kodama.local.ClusterComponent;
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

  private static final int DEFAULT_USERS = 2000;
  private static final int DEFAULT_SECONDS = 20;
  private static final double DEFAULT_RATE = 200;
  private static final Duration KILL_DELAY = Duration.ofSeconds(2);
  private static final Duration RECONNECT_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  @Override
  public ScenarioResult run(ScenarioContext run) {
    int users = run.options().users().orElse(DEFAULT_USERS);
    int seconds = run.options().seconds().orElse(DEFAULT_SECONDS);
    double rate = run.options().rates().isEmpty() ? DEFAULT_RATE : run.options().rates().getFirst();
    List<ClusterComponent> holders = run.target().connectionHolders();
    if (holders.isEmpty()) {
      throw new ScenarioException(
          "The storm scenario kills a server, so it cannot be used with --url.");
    }
    run.populate(users, Population.Plan.pairs(users));
    run.connectAll();
    CompletableFuture<Void> sending = LoadPacer.run(run.members(), rate, seconds, users);
    ScenarioContext.pause(KILL_DELAY);
    ClusterComponent victim = holders.getFirst();
    run.reportProgress("killing " + victim.name());
    long killed = System.nanoTime();
    victim.kill();
    long lost = awaitDisconnects(run, killed);
    if (holders.size() == 1) {
      victim.start();
    }
    boolean reconnected = awaitReconnects(run, killed);
    sending.join();
    boolean drained = run.awaitDrained();
    List<Double> resumed =
        run.members().stream()
            .filter(member -> member.welcomedNanos() > killed)
            .map(member -> (member.welcomedNanos() - killed) / 1e9)
            .sorted()
            .toList();
    List<String> problems = new ArrayList<>();
    if (!reconnected) {
      problems.add("some clients did not reconnect within " + RECONNECT_TIMEOUT.toSeconds() + " s");
    }
    if (!drained) {
      problems.add("not all messages were delivered after the kill");
    }
    return new ScenarioResult(
        List.of(
            ResultMetric.maximized(
                "lost", "connections lost", (double) Math.max(lost, resumed.size()), ""),
            ResultMetric.minimized(
                "resumed_half", "half resumed after", quantile(resumed, 0.5), "s"),
            ResultMetric.minimized("resumed_all", "all resumed after", quantile(resumed, 1), "s")),
        List.of(),
        List.of(
            new Chart(
                "Reconnected clients",
                "seconds since the kill",
                "connections",
                false,
                List.of(new Series("resumed", curve(resumed))))),
        run.reconcile(),
        problems);
  }

  /** Waits one second for clients to detect the loss and returns the peak number offline. */
  private static long awaitDisconnects(ScenarioContext run, long since) {
    long maxOffline = 0;
    while (System.nanoTime() - since < Duration.ofSeconds(1).toNanos()) {
      maxOffline =
          Math.max(maxOffline, run.members().stream().filter(member -> !member.isOnline()).count());
      ScenarioContext.pause(POLL_INTERVAL);
    }
    return maxOffline;
  }

  private static boolean awaitReconnects(ScenarioContext run, long since) {
    while (System.nanoTime() - since < RECONNECT_TIMEOUT.toNanos()) {
      long offline = run.members().stream().filter(member -> !member.isOnline()).count();
      if (offline == 0) {
        return true;
      }
      run.reportProgress("%,d clients still disconnected".formatted(offline));
      ScenarioContext.pause(Duration.ofMillis(50));
    }
    return run.members().stream().allMatch(SimulatedUser::isOnline);
  }

  private static double quantile(List<Double> sorted, double share) {
    return sorted.isEmpty()
        ? Double.NaN
        : sorted.get(Math.max(0, (int) Math.ceil(share * sorted.size()) - 1));
  }

  private static List<Point> curve(List<Double> sorted) {
    List<Point> points = new ArrayList<>();
    points.add(new Point(0, 0));
    int stride = Math.max(1, sorted.size() / 200);
    for (int i = 0; i < sorted.size(); i += stride) {
      points.add(new Point(sorted.get(i), i + 1));
    }
    if (!sorted.isEmpty()) {
      points.add(new Point(sorted.getLast(), sorted.size()));
    }
    return points;
  }
}
