package io.kodama.bench;

import io.kodama.bench.report.BenchmarkResult;
import io.kodama.bench.scenario.Scenario;
import io.kodama.bench.scenario.ScenarioContext;
import io.kodama.bench.scenario.ScenarioOptions;
import io.kodama.bench.scenario.ScenarioResult;
import io.kodama.bench.target.MachineInfo;
import io.kodama.bench.target.ServerUnderTest;
import io.kodama.bench.target.TempWorkspace;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Runs one scenario and prints the result as the last line of standard output. Exits with 0 only if
 * all messages were reconciled.
 */
@Command(mixinStandardHelpOptions = true, sortOptions = false, usageHelpWidth = 100)
final class ScenarioCommand implements Callable<Integer> {

  private final String name;
  private final Scenario scenario;
  private final InstantSource clock;

  @Spec private @Nullable CommandSpec spec;
  @Mixin private final TargetOptions targetOptions = new TargetOptions();

  @Option(names = "--users", description = "Number of users, each with one connection.")
  private @Nullable Integer users;

  @Option(
      names = "--rates",
      split = ",",
      description =
          "Message rates per second, in ascending order. For game and prices: values per second from each publisher.")
  private final List<Integer> rates = new ArrayList<>();

  @Option(names = "--seconds", description = "Duration of each step, in seconds.")
  private @Nullable Integer seconds;

  @Option(
      names = "--warm-up",
      description =
          "Seconds of warm-up load for latency, capacity, burst, overload, history, workday,"
              + " game and prices."
              + " Default: twice the step duration, at most 60.")
  private @Nullable Integer warmUp;

  @Option(
      names = "--messages",
      description =
          "Number of messages in the burst, or of stored messages for history, search and workday.")
  private @Nullable Integer messages;

  @Option(
      names = "--one-room",
      description =
          "For history: put all messages into the room that is read, instead of every tenth.")
  private boolean oneRoom;

  @Option(
      names = "--announcement",
      description =
          "For workday: post one message to the channel with all users, who open it and mark it"
              + " read within a minute.")
  private boolean announcement;

  @Option(
      names = "--size",
      defaultValue = "100",
      description = "Message length in characters. Default: ${DEFAULT-VALUE}.")
  private int size = 100;

  @Option(
      names = "--threads",
      description =
          "Number of event loops in the load generator. Default: half the cores, or all for fanout"
              + " and the live event scenarios.")
  private @Nullable Integer threads;

  @Option(
      names = "--processes",
      description =
          "For connections: number of load generator processes. Default: as many as the open file"
              + " limit requires.")
  private @Nullable Integer processes;

  @Option(
      names = "--out",
      description =
          "Output directory for result.json and report.html. Default: bench-results/SCENARIO-TIME.")
  private @Nullable Path out;

  ScenarioCommand(String name, Scenario scenario, InstantSource clock) {
    this.name = name;
    this.scenario = scenario;
    this.clock = clock;
  }

  @Override
  public Integer call() throws IOException {
    ScenarioOptions options = options();
    MachineInfo machine = MachineInfo.capture();
    Instant start = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    Path results =
        out == null
            ? Path.of("bench-results", name + "-" + start.toString().replaceAll("[:.]", ""))
            : out;
    TerminalProgress terminal = TerminalProgress.standardError();
    BenchmarkResult result;
    try (TempWorkspace workspace = TempWorkspace.open()) {
      ServerUnderTest target =
          workspace.register(targetOptions.target(workspace.folder(), scenario));
      terminal.report("starting the server");
      target.start();
      try (ScenarioContext run = new ScenarioContext(target, options, terminal)) {
        ScenarioResult outcome = scenario.run(run);
        result = result(target, machine, start, outcome);
      }
      terminal.report("stopping the server");
    } finally {
      terminal.clear();
    }
    result
        .write(results)
        .ifPresent(reason -> System.err.println("Failed to write the chart images: " + reason));
    return print(result, results, Objects.requireNonNull(spec).commandLine().getOut());
  }

  /** Prints the outcome of a run and returns its exit status. */
  static int print(BenchmarkResult result, Path results, PrintWriter writer) {
    result.reconciliation().problems().forEach(writer::println);
    writer.println(results.resolve("report.html"));
    writer.println(result.summary());
    writer.flush();
    return result.held() ? 0 : 1;
  }

  private ScenarioOptions options() {
    if (size < 1 || size > 4000) {
      throw new ParameterException(
          Objects.requireNonNull(spec).commandLine(), "--size must be 1 to 4000, not " + size);
    }
    Integer loops = threads;
    return new ScenarioOptions(
        optionalAtLeast("--users", users, 2),
        rates,
        optionalAtLeast("--seconds", seconds, 1),
        optionalAtLeast("--warm-up", warmUp, 0),
        optionalAtLeast("--messages", messages, 1),
        size,
        loops == null ? scenario.defaultThreads(Runtime.getRuntime().availableProcessors()) : loops,
        optionalAtLeast("--processes", processes, 1),
        oneRoom,
        announcement);
  }

  private OptionalInt optionalAtLeast(String flag, @Nullable Integer value, int min) {
    if (value == null) {
      return OptionalInt.empty();
    }
    if (value < min) {
      throw new ParameterException(
          Objects.requireNonNull(spec).commandLine(),
          flag + " must be at least " + min + ", not " + value);
    }
    return OptionalInt.of(value);
  }

  private BenchmarkResult result(
      ServerUnderTest target, MachineInfo machine, Instant start, ScenarioResult outcome) {
    List<String> notes = new ArrayList<>(outcome.problems());
    notes.addAll(outcome.notes());
    notes.addAll(scenario.methodNotes());
    CommandLine line = Objects.requireNonNull(spec).commandLine();
    return result(name, target.name(), line, machine, start, outcome, notes);
  }

  /** Returns the result of a run, with its command line but without API keys. */
  static BenchmarkResult result(
      String name,
      String target,
      CommandLine line,
      MachineInfo machine,
      Instant start,
      ScenarioResult outcome,
      List<String> notes) {
    return new BenchmarkResult(
        name,
        target,
        "./kodama bench " + redactSecrets(line.getParseResult().originalArgs()),
        start.toString(),
        outcome.passed(),
        machine,
        outcome.metrics(),
        outcome.tables(),
        outcome.charts(),
        outcome.reconciliation(),
        notes);
  }

  private static String redactSecrets(List<String> arguments) {
    return String.join(" ", arguments).replaceAll("kdm_\\S+", "kdm_…");
  }
}
