package io.kodama.bench.scenario;

import io.kodama.bench.load.Population;
import io.kodama.bench.report.Figure;
import io.kodama.bench.report.Numbers;
import io.kodama.bench.report.Table;
import io.kodama.bench.target.Cpu;
import io.kodama.bench.transfer.Transfers;
import io.kodama.bench.transfer.Transfers.Kind;
import io.kodama.bench.transfer.Transfers.Moved;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Measures 100 concurrent file downloads and uploads: at a fixed rate alongside messages, to
 * measure the effect on message latency, and then unthrottled.
 */
public final class FilesScenario implements Scenario {

  private static final int RATE = 1_200;
  private static final int USERS = 200;
  private static final int SECONDS = 8;
  private static final int AT_ONCE = 100;
  private static final double DOWN = 400e6;
  private static final double UP = 160e6;

  private static final List<String> COLUMNS =
      List.of(
          "",
          "MB/s",
          "requests/s",
          "messages p50 ms",
          "p95",
          "p99",
          "server cores",
          "more memory, MB");

  @Override
  public Outcome run(Run run) {
    int users = run.options().users().orElse(USERS);
    int seconds = run.options().seconds().orElse(SECONDS);
    int rate = run.options().rates().isEmpty() ? RATE : run.options().rates().getFirst();
    run.populate(users, Population.Plan.pairs(users));
    run.connectAll();
    Transfers transfers = Transfers.make(run.target().api(), run.target().apis().getFirst());
    String warmUp = run.warmUp(rate, seconds);
    Findings found = new Findings();
    try (MemoryPeak memory = new MemoryPeak(run.target())) {
      int practice = run.warmUpSeconds(seconds);
      if (practice > 0) {
        warmUp(run, transfers, practice);
        found.figures.add(
            Figure.less("memory_alone", "memory for files alone", memory.megabytes(), "MB"));
        warmUpTogether(run, transfers, rate, practice);
      }
      Step without = run.step(rate, seconds);
      found.messages(without);
      beside(run, transfers, Kind.DOWN, DOWN, without, found, memory);
      beside(run, transfers, Kind.UP, UP, without, found, memory);
      found.figures.add(
          Figure.less("memory", "with what messages took besides", memory.megabytes(), "MB"));
      for (Kind kind : Kind.values()) {
        run.say("%s, as fast as they go".formatted(name(kind)));
        Cpu before = run.target().cpu();
        Moved moved =
            transfers.run(kind, AT_ONCE, Double.POSITIVE_INFINITY, Math.max(1, seconds / 2.0));
        found.alone(kind, moved, run.target().cpu().serverCores(before), memory.megabytes());
      }
    }
    return new Outcome(
        found.figures,
        List.of(new Table(AT_ONCE + " transfers at once", COLUMNS, found.rows)),
        List.of(),
        run.reconcile(),
        found.problems,
        List.of(
            warmUp,
            "Files have 8 MiB and parts of them 1 MiB. What comes down is held to what was sent."));
  }

  /**
   * Warms up uploads longer, because they run ten times as much code as downloads and take seconds
   * to compile. No messages are sent, so the memory growth is due to files only.
   */
  private static void warmUp(Run run, Transfers transfers, int seconds) {
    run.say("files, before anything that counts");
    transfers.run(Kind.UP, AT_ONCE, UP, seconds);
    transfers.run(Kind.DOWN, AT_ONCE, DOWN, Math.max(1, seconds / 4.0));
  }

  /** Warms up both loads together: the JIT would recompile code that was optimized for only one. */
  private static void warmUpTogether(Run run, Transfers transfers, int rate, int seconds) {
    try (ExecutorService other = Executors.newVirtualThreadPerTaskExecutor()) {
      other.execute(
          () -> {
            transfers.run(Kind.UP, AT_ONCE, UP, seconds / 2.0);
            transfers.run(Kind.DOWN, AT_ONCE, DOWN, seconds / 2.0);
          });
      run.warmUp(rate, seconds);
    }
  }

  private static String name(Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  /** Runs transfers at the given byte rate while sending messages at the baseline rate. */
  private static void beside(
      Run run,
      Transfers transfers,
      Kind kind,
      double bytes,
      Step without,
      Findings found,
      MemoryPeak memory) {
    int rate = (int) without.rate();
    int seconds = run.options().seconds().orElse(SECONDS);
    try (ExecutorService other = Executors.newVirtualThreadPerTaskExecutor()) {
      CompletableFuture<Moved> moving =
          CompletableFuture.supplyAsync(() -> transfers.run(kind, AT_ONCE, bytes, seconds), other);
      Step step = run.step(rate, seconds);
      found.beside(
          kind,
          moving.join(),
          step,
          step.delivered(95) - without.delivered(95),
          memory.megabytes());
    }
  }

  /** Collects the results of a run in the order of measurement. */
  private static final class Findings {

    private final List<Figure> figures = new ArrayList<>();
    private final List<List<String>> rows = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    void alone(Kind kind, Moved moved, double cores, double memory) {
      figures.add(
          kind == Kind.PREVIEWS
              ? Figure.more(name(kind), name(kind), moved.requestsPerSecond(), "/s")
              : Figure.more(name(kind), name(kind), moved.megabytesPerSecond(), "MB/s"));
      row(
          name(kind) + ", as fast as they go",
          moved,
          List.of("", "", ""),
          cores,
          Numbers.text(memory));
    }

    void beside(Kind kind, Moved moved, Step step, double growth, double memory) {
      figures.add(
          Figure.more(
              name(kind) + "_beside",
              name(kind) + " beside messages",
              moved.megabytesPerSecond(),
              "MB/s"));
      figures.add(
          Figure.less(name(kind) + "_p95_growth", "p95 of messages longer by", growth, "ms"));
      row(
          name(kind) + " beside messages",
          moved,
          latencies(step),
          step.serverCores(),
          Numbers.text(memory));
      judge(step);
    }

    void messages(Step step) {
      row("messages alone", new Moved(0, 0, 1, null), latencies(step), step.serverCores(), "");
      judge(step);
    }

    private void judge(Step step) {
      if (!step.settled()) {
        problems.add("not all messages were delivered");
      }
    }

    private static List<String> latencies(Step step) {
      return List.of(
          Numbers.text(step.delivered(50)),
          Numbers.text(step.delivered(95)),
          Numbers.text(step.delivered(99)));
    }

    private void row(
        String name, Moved moved, List<String> latencies, double cores, String memory) {
      List<String> row = new ArrayList<>(List.of(name));
      row.add(Numbers.text(moved.megabytesPerSecond()));
      row.add(Numbers.text(moved.requestsPerSecond()));
      row.addAll(latencies);
      row.add(Numbers.text(cores));
      row.add(memory);
      rows.add(row);
      if (moved.problem() != null) {
        problems.add(moved.problem());
      }
    }
  }
}
