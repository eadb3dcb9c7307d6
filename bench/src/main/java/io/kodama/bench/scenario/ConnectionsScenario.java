package io.kodama.bench.scenario;

import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.report.Figure;
import io.kodama.bench.report.Numbers;
import io.kodama.bench.report.Table;
import io.kodama.bench.scenario.Crowd.Told;
import io.kodama.bench.target.Cpu;
import io.kodama.bench.target.Target;
import io.kodama.local.Part;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Opens many idle authenticated connections. Measures the connect rate and the server memory per
 * connection, and verifies that all connections receive a message. Then measures the connect rate
 * again on the warm server.
 *
 * <p>Uses several generator processes if the connections exceed the open file limit.
 */
public final class ConnectionsScenario implements Scenario {

  private static final int USERS = 10_000;
  private static final int SETTLE_SECONDS = 10;

  @Override
  public Outcome run(Run run) {
    int users = run.options().users().orElse(USERS);
    int rest = run.options().seconds().orElse(SETTLE_SECONDS);
    refuseMoreThanTheServerCanHold(run.target().connectionHolders().size(), users);
    Outcome cold;
    try (Crowd crowd = crowd(run, users)) {
      cold = measure(run, crowd, users, rest);
    }
    try (Crowd crowd = crowd(run, users)) {
      return withWarmRate(cold, connect(run, crowd, users));
    }
  }

  private static Crowd crowd(Run run, int users) {
    Crowd crowd = SharedCrowd.of(run, users);
    run.say("making %,d users".formatted(users));
    crowd.populate();
    return crowd;
  }

  /** The result of connecting all users at once. */
  private record Connecting(int users, int failed, double seconds) {
    double rate() {
      return users / seconds;
    }
  }

  private static Connecting connect(Run run, Crowd crowd, int users) {
    long start = System.nanoTime();
    int failed = crowd.connect(now -> run.say("%,d of %,d connected".formatted(now, users)));
    return new Connecting(users, failed, (System.nanoTime() - start) / 1e9);
  }

  private static Outcome measure(Run run, Crowd crowd, int users, int rest) {
    List<Long> before = memory(run.target());
    Cpu cpuBefore = run.target().cpu(crowd.pids());
    Connecting connecting = connect(run, crowd, users);
    Cpu cpuAfter = run.target().cpu(crowd.pids());
    run.say("all asked; letting them rest for %d s".formatted(rest));
    Run.pause(Duration.ofSeconds(rest));
    List<Long> after = memory(run.target());
    int online = crowd.online();
    run.say("a message to all");
    long sendAt = System.nanoTime();
    Told told = crowd.tell();
    double allSeconds = (System.nanoTime() - sendAt) / 1e9;
    Reconciliation account = crowd.reconcile();
    double grown = sum(after) - sum(before);
    return new Outcome(
        List.of(
            Figure.more("online", "connections", online, ""),
            Figure.more("success", "success", 100.0 * (users - connecting.failed()) / users, "%"),
            Figure.more("connect_rate", "connect rate", connecting.rate(), "/s"),
            Figure.less(
                "bytes_per_connection",
                "server RSS each",
                online == 0 ? Double.NaN : grown / online / 1024,
                "KiB"),
            Figure.less("message_to_all", "a message to all", allSeconds * 1000, "ms"),
            Figure.less("delivered_p99", "delivered p99", p99(told), "ms"),
            Figure.less(
                "generator_cores", "generator", cpuAfter.generatorCores(cpuBefore), "cores"),
            Figure.less("server_cores", "server", cpuAfter.serverCores(cpuBefore), "cores")),
        List.of(memoryTable(run.target(), before, after)),
        List.of(),
        account,
        problems(users, connecting.failed(), online, told));
  }

  private static Outcome withWarmRate(Outcome cold, Connecting warm) {
    List<Figure> figures = new ArrayList<>(cold.figures());
    figures.add(Figure.more("warm_connect_rate", "connect rate once warm", warm.rate(), "/s"));
    List<String> problems = new ArrayList<>(cold.problems());
    if (warm.failed() > 0) {
      problems.add(warm.failed() + " connections were refused or lost the second time");
    }
    return new Outcome(figures, cold.tables(), cold.charts(), cold.reconciliation(), problems);
  }

  private static void refuseMoreThanTheServerCanHold(int processes, int users) {
    int most = SharedCrowd.perProcess();
    if (processes > 0 && users > processes * most) {
      throw new ScenarioFailure(
          "a process may hold some %,d connections here: %,d need --cluster --gateways %d"
              .formatted(most, users, (users + most - 1) / most));
    }
  }

  private static List<String> problems(int users, int failed, int online, Told told) {
    List<String> problems = new ArrayList<>();
    if (failed > 0) {
      problems.add(failed + " connections were refused or lost on the way");
    }
    if (online < users) {
      problems.add((users - online) + " connections are missing");
    }
    if (!told.settled()) {
      problems.add("a message did not reach everybody");
    }
    return problems;
  }

  private static double p99(Told told) {
    return told.deliveries().getValueAtPercentile(99) / 1000.0;
  }

  /** Returns the resident memory of only those processes that hold connections. */
  private static List<Long> memory(Target target) {
    return target.connectionHolders().stream().map(Target::residentBytes).toList();
  }

  private static double sum(List<Long> bytes) {
    return bytes.stream().mapToDouble(Long::doubleValue).sum();
  }

  private static Table memoryTable(Target target, List<Long> before, List<Long> after) {
    List<List<String>> rows = new ArrayList<>();
    List<Part> holders = target.connectionHolders();
    for (int i = 0; i < holders.size(); i++) {
      rows.add(List.of(holders.get(i).name(), mebibytes(before.get(i)), mebibytes(after.get(i))));
    }
    return new Table(
        "Resident memory of the processes with the connections",
        List.of("", "before, MiB", "settled, MiB"),
        rows);
  }

  private static String mebibytes(long bytes) {
    return Numbers.text(bytes / 1048576.0);
  }
}
