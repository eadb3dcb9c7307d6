package io.kodama.bench.scenario;

import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.report.Chart;
import io.kodama.bench.report.NumberFormats;
import io.kodama.bench.report.ReportTable;
import io.kodama.bench.report.ResultMetric;
import io.kodama.bench.scenario.UserGroup.BroadcastResult;
import io.kodama.bench.target.CpuSnapshot;
import io.kodama.bench.target.ServerUnderTest;
import io.kodama.local.ClusterComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Opens many idle authenticated connections. Measures the connect rate and the server memory per
 * connection, and verifies that all connections receive a message. Then measures the connect rate
 * again on the warm server.
 *
 * <p>Uses several generator processes if the connections exceed the open file limit.
 */
public final class ConnectionsScenario implements Scenario {

  private static final int DEFAULT_USERS = 10_000;
  private static final int SETTLE_SECONDS = 10;

  @Override
  public ScenarioResult run(ScenarioContext run) {
    int users = run.options().users().orElse(DEFAULT_USERS);
    int settleSeconds = run.options().seconds().orElse(SETTLE_SECONDS);
    checkServerCapacity(run.target().connectionHolders().size(), users);
    ScenarioResult cold;
    try (UserGroup group = createGroup(run, users)) {
      cold = measure(run, group, users, settleSeconds);
    }
    try (UserGroup group = createGroup(run, users)) {
      return withWarmRate(cold, connect(run, group, users));
    }
  }

  private static UserGroup createGroup(ScenarioContext run, int users) {
    UserGroup group = MultiProcessUserGroup.of(run, users);
    run.reportProgress("creating %,d users".formatted(users));
    group.populate();
    return group;
  }

  /** The result of connecting all users at once. */
  private record ConnectResult(int users, int failed, double seconds, List<Chart.Point> progress) {
    double rate() {
      return users / seconds;
    }
  }

  private static ConnectResult connect(ScenarioContext run, UserGroup group, int users) {
    long start = System.nanoTime();
    List<Chart.Point> progress = new CopyOnWriteArrayList<>(List.of(new Chart.Point(0, 0)));
    int failed =
        group.connect(
            now -> {
              progress.add(new Chart.Point((System.nanoTime() - start) / 1e9, now));
              run.reportProgress("%,d of %,d connected".formatted(now, users));
            });
    return new ConnectResult(users, failed, (System.nanoTime() - start) / 1e9, progress);
  }

  private static ScenarioResult measure(
      ScenarioContext run, UserGroup group, int users, int settleSeconds) {
    List<Long> before = memory(run.target());
    CpuSnapshot cpuBefore = run.target().cpu(group.pids());
    ConnectResult connecting = connect(run, group, users);
    CpuSnapshot cpuAfter = run.target().cpu(group.pids());
    run.reportProgress("all connections requested; idling for %d s".formatted(settleSeconds));
    ScenarioContext.pause(Duration.ofSeconds(settleSeconds));
    List<Long> after = memory(run.target());
    int online = group.onlineCount();
    run.reportProgress("sending a message to all connections");
    long sendAt = System.nanoTime();
    BroadcastResult broadcast = group.broadcast();
    double allSeconds = (System.nanoTime() - sendAt) / 1e9;
    Reconciliation reconciliation = group.reconcile();
    double memoryGrowth = sum(after) - sum(before);
    return new ScenarioResult(
        List.of(
            ResultMetric.maximized("online", "connections", online, ""),
            ResultMetric.maximized(
                "success", "success", 100.0 * (users - connecting.failed()) / users, "%"),
            ResultMetric.maximized("connect_rate", "connect rate", connecting.rate(), "/s"),
            ResultMetric.minimized(
                "bytes_per_connection",
                "server RSS per connection",
                online == 0 ? Double.NaN : memoryGrowth / online / 1024,
                "KiB"),
            ResultMetric.minimized("message_to_all", "broadcast time", allSeconds * 1000, "ms"),
            ResultMetric.minimized("delivered_p99", "delivered p99", p99(broadcast), "ms"),
            ResultMetric.minimized(
                "generator_cores", "generator", cpuAfter.generatorCores(cpuBefore), "cores"),
            ResultMetric.minimized(
                "server_cores", "server", cpuAfter.serverCores(cpuBefore), "cores")),
        List.of(memoryTable(run.target(), before, after)),
        List.of(
            new Chart(
                "Open connections",
                "seconds",
                "connections",
                false,
                List.of(new Chart.Series("cold server", connecting.progress())))),
        reconciliation,
        problems(users, connecting.failed(), online, broadcast));
  }

  private static ScenarioResult withWarmRate(ScenarioResult cold, ConnectResult warm) {
    List<ResultMetric> metrics = new ArrayList<>(cold.metrics());
    metrics.add(
        ResultMetric.maximized(
            "warm_connect_rate", "connect rate after warm-up", warm.rate(), "/s"));
    List<String> problems = new ArrayList<>(cold.problems());
    if (warm.failed() > 0) {
      problems.add(warm.failed() + " connections were refused or lost in the second round");
    }
    return new ScenarioResult(
        metrics, cold.tables(), cold.charts(), cold.reconciliation(), problems);
  }

  private static void checkServerCapacity(int processes, int users) {
    int maxPerProcess = MultiProcessUserGroup.maxConnectionsPerProcess();
    if (processes > 0 && users > processes * maxPerProcess) {
      throw new ScenarioException(
          "One process can hold about %,d connections on this machine. For %,d, use --cluster --gateways %d"
              .formatted(maxPerProcess, users, (users + maxPerProcess - 1) / maxPerProcess));
    }
  }

  private static List<String> problems(
      int users, int failed, int online, BroadcastResult broadcast) {
    List<String> problems = new ArrayList<>();
    if (failed > 0) {
      problems.add(failed + " connections were refused or lost during ramp-up");
    }
    if (online < users) {
      problems.add((users - online) + " connections are missing");
    }
    if (!broadcast.settled()) {
      problems.add("a message was not delivered to all members");
    }
    return problems;
  }

  private static double p99(BroadcastResult broadcast) {
    return broadcast.deliveries().getValueAtPercentile(99) / 1000.0;
  }

  /** Returns the resident memory of only those processes that hold connections. */
  private static List<Long> memory(ServerUnderTest target) {
    return target.connectionHolders().stream().map(ServerUnderTest::residentBytes).toList();
  }

  private static double sum(List<Long> bytes) {
    return bytes.stream().mapToDouble(Long::doubleValue).sum();
  }

  private static ReportTable memoryTable(
      ServerUnderTest target, List<Long> before, List<Long> after) {
    List<List<String>> rows = new ArrayList<>();
    List<ClusterComponent> holders = target.connectionHolders();
    for (int i = 0; i < holders.size(); i++) {
      rows.add(List.of(holders.get(i).name(), mebibytes(before.get(i)), mebibytes(after.get(i))));
    }
    return new ReportTable(
        "Resident memory per process", List.of("", "before, MiB", "settled, MiB"), rows);
  }

  private static String mebibytes(long bytes) {
    return NumberFormats.format(bytes / 1048576.0);
  }
}
