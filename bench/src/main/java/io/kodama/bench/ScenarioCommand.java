package io.kodama.bench;

import io.kodama.bench.report.Result;
import io.kodama.bench.scenario.Options;
import io.kodama.bench.scenario.Outcome;
import io.kodama.bench.scenario.Run;
import io.kodama.bench.scenario.Scenario;
import io.kodama.bench.target.Machine;
import io.kodama.bench.target.Target;
import io.kodama.bench.target.Workplace;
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

  private static final List<String> NOTES =
      List.of(
          "Latencies count from the moment a message was due (open model, Poisson arrivals), sender"
              + " and receiver are one process and share a clock.",
          "Delivered: each member but the sender, one value a copy.",
          "Commit: the server's own kodama_ack_to_commit_seconds, from the gateway taking the message"
              + " to its commit, upper bounds of its buckets.",
          "Cores: processor time over the sending time; the server's includes its database, broker"
              + " and proxy when the tool started them.");

  private final String name;
  private final Scenario scenario;
  private final InstantSource clock;

  @Spec private @Nullable CommandSpec spec;
  @Mixin private final TargetOptions targetOptions = new TargetOptions();

  @Option(names = "--users", description = "Users, each with one connection.")
  private @Nullable Integer users;

  @Option(names = "--rates", split = ",", description = "Messages a second, ascending.")
  private final List<Integer> rates = new ArrayList<>();

  @Option(names = "--seconds", description = "Length of a step.")
  private @Nullable Integer seconds;

  @Option(
      names = "--warm-up",
      description =
          "With latency, capacity, burst, overload and history: seconds of load before anything"
              + " is measured; default: twice the length of a step, at most 60.")
  private @Nullable Integer warmUp;

  @Option(names = "--messages", description = "Messages of a burst.")
  private @Nullable Integer messages;

  @Option(
      names = "--one-room",
      description = "With history: the room that is read has all messages, not every tenth.")
  private boolean oneRoom;

  @Option(
      names = "--size",
      defaultValue = "100",
      description = "Characters of a message: ${DEFAULT-VALUE}.")
  private int size = 100;

  @Option(
      names = "--threads",
      description =
          "Event loops of the generator; default: half the cores, all for fanout and events.")
  private @Nullable Integer threads;

  @Option(
      names = "--processes",
      description =
          "With connections: how many processes share them; default: as many as the limit on open"
              + " files asks for.")
  private @Nullable Integer processes;

  @Option(
      names = "--out",
      description = "Folder for result.json and report.html; default: bench-results/SCENARIO-TIME.")
  private @Nullable Path out;

  ScenarioCommand(String name, Scenario scenario, InstantSource clock) {
    this.name = name;
    this.scenario = scenario;
    this.clock = clock;
  }

  @Override
  public Integer call() throws IOException {
    Options options = options();
    Machine machine = Machine.now();
    Instant start = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    Path results =
        out == null
            ? Path.of("bench-results", name + "-" + start.toString().replaceAll("[:.]", ""))
            : out;
    Terminal terminal = Terminal.standardError();
    Result result;
    try (Workplace place = Workplace.open()) {
      Target target = place.add(targetOptions.target(place.folder()));
      terminal.say("starting the server");
      target.start();
      try (Run run = new Run(target, options, terminal)) {
        Outcome outcome = scenario.run(run);
        result = result(target, machine, start, outcome);
      }
      terminal.say("stopping the server");
    } finally {
      terminal.end();
    }
    result
        .write(results)
        .ifPresent(why -> System.err.println("there are no pictures of the charts: " + why));
    PrintWriter writer = Objects.requireNonNull(spec).commandLine().getOut();
    result.reconciliation().problems().forEach(writer::println);
    writer.println(results.resolve("report.html"));
    writer.println(result.line());
    writer.flush();
    return result.held() ? 0 : 1;
  }

  private Options options() {
    if (size < 1 || size > 4000) {
      throw new ParameterException(
          Objects.requireNonNull(spec).commandLine(), "--size must be 1 to 4000, not " + size);
    }
    Integer loops = threads;
    return new Options(
        optional("--users", users, 2),
        rates,
        optional("--seconds", seconds, 1),
        optional("--warm-up", warmUp, 0),
        optional("--messages", messages, 1),
        size,
        loops == null ? scenario.threads(Runtime.getRuntime().availableProcessors()) : loops,
        optional("--processes", processes, 1),
        oneRoom);
  }

  private OptionalInt optional(String flag, @Nullable Integer value, int least) {
    if (value == null) {
      return OptionalInt.empty();
    }
    if (value < least) {
      throw new ParameterException(
          Objects.requireNonNull(spec).commandLine(),
          flag + " must be at least " + least + ", not " + value);
    }
    return OptionalInt.of(value);
  }

  private Result result(Target target, Machine machine, Instant start, Outcome outcome) {
    List<String> notes = new ArrayList<>(outcome.problems());
    notes.addAll(outcome.notes());
    notes.addAll(NOTES);
    List<String> arguments =
        Objects.requireNonNull(spec).commandLine().getParseResult().originalArgs();
    return new Result(
        name,
        target.name(),
        "./kodama bench " + withoutSecrets(arguments),
        start.toString(),
        outcome.held(),
        machine,
        outcome.figures(),
        outcome.tables(),
        outcome.charts(),
        outcome.reconciliation(),
        notes);
  }

  private static String withoutSecrets(List<String> arguments) {
    return String.join(" ", arguments).replaceAll("kdm_\\S+", "kdm_…");
  }
}
