package io.kodama.bench;

import io.kodama.bench.report.BenchmarkResult;
import io.kodama.bench.scale.Layout;
import io.kodama.bench.scale.Part;
import io.kodama.bench.scale.ScaleBenchmark;
import io.kodama.bench.scale.ScalePlan;
import io.kodama.bench.scale.ScaleReport;
import io.kodama.bench.scale.ScaleResults;
import io.kodama.bench.target.MachineInfo;
import io.kodama.local.ServerProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs the scale-out benchmark. Only errors and lost messages fail it. */
@Command(
    name = "scale",
    description = "Measure how a cluster's work divides among its processes, and size larger ones.",
    footer = "%nNeeds Linux. For the method, see docs/internals/scale-out.md.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    usageHelpWidth = 100)
final class ScaleCommand implements Callable<Integer> {
  private static final int MIN_USERS = 100;

  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = "--parts",
      split = ",",
      defaultValue = "workers,apis,users,check,quota,gateways",
      description = "Parts to run. Default: ${DEFAULT-VALUE}.")
  private List<Part> parts = new ArrayList<>();

  @Option(
      names = "--counts",
      split = ",",
      defaultValue = "1,2,4,8",
      description = "Numbers of processes of each role, 1 to 8. Default: ${DEFAULT-VALUE}.")
  private List<Integer> counts = new ArrayList<>();

  @Option(
      names = "--users",
      defaultValue = "1000",
      description = "Users in the series of each role. Default: ${DEFAULT-VALUE}.")
  private int users;

  @Option(
      names = "--check",
      split = ",",
      defaultValue = "5,3,3",
      description =
          "Gateways, API servers and workers that the model must predict."
              + " Default: ${DEFAULT-VALUE}.")
  private List<Integer> check = new ArrayList<>();

  @Option(
      names = "--warm-up",
      defaultValue = "120",
      description = "Seconds of load after processes have started. Default: ${DEFAULT-VALUE}.")
  private int warmUp;

  @Option(
      names = "--settle",
      defaultValue = "10",
      description = "Seconds before each measurement. Default: ${DEFAULT-VALUE}.")
  private int settle;

  @Option(
      names = "--seconds",
      defaultValue = "60",
      description = "Duration of each measurement under load. Default: ${DEFAULT-VALUE}.")
  private int seconds;

  @Option(
      names = "--idle",
      defaultValue = "30",
      description = "Seconds of each measurement without load. Default: ${DEFAULT-VALUE}.")
  private int idle;

  @Option(
      names = "--quota",
      description = "Cores of each gateway. Default: what each of 4 uses for 2/5 of --max-users.")
  private double quota;

  @Option(
      names = "--max-users",
      defaultValue = "5000",
      description = "Most users in a trial with a quota. Default: ${DEFAULT-VALUE}.")
  private int maxUsers;

  @Option(
      names = "--bound",
      defaultValue = "1000",
      description =
          "Highest p95 at which gateways hold their users, in ms. Default: ${DEFAULT-VALUE}.")
  private int bound;

  @Option(
      names = "--trials",
      defaultValue = "6",
      description = "Most trials for each number of gateways. Default: ${DEFAULT-VALUE}.")
  private int trials;

  @Option(
      names = "--server-jar",
      defaultValue = "${sys:kodama.server.jar:-server/target/kodama.jar}",
      description = "Server JAR to start. Default: ${DEFAULT-VALUE}.")
  private Path jar = Path.of("");

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Set a setting of the servers. Can be repeated.")
  private Map<String, String> settings = new TreeMap<>();

  @Option(names = "--out", description = "Output directory. Default: bench-results/scale-TIME.")
  private @Nullable Path out;

  @Option(
      names = "--recalculate",
      description = "Only rewrite the report from the measurements in --out.")
  private boolean recalculate;

  @Override
  public Integer call() throws IOException, SQLException {
    String start = InstantSource.system().instant().truncatedTo(ChronoUnit.MILLIS).toString();
    Path folder =
        out == null ? Path.of("bench-results", "scale-" + start.replaceAll("[:.]", "")) : out;
    if (recalculate) {
      require(
          Files.exists(folder.resolve("result.json")),
          "--recalculate requires --out with the directory of an earlier run.");
      BenchmarkResult earlier = BenchmarkResult.read(folder);
      save(
          folder,
          ScaleResults.read(folder),
          earlier.command(),
          earlier.startedAt(),
          earlier.machine());
    } else {
      ScalePlan plan = plan();
      MachineInfo machine = MachineInfo.capture();
      String command = "./kodama bench " + String.join(" ", line().getParseResult().originalArgs());
      TerminalProgress terminal = TerminalProgress.standardError();
      try {
        ScaleBenchmark.run(
            plan,
            ServerProgram.jar(jar),
            settings,
            terminal,
            results -> save(folder, results, command, start, machine));
      } finally {
        terminal.clear();
      }
    }
    return ScenarioCommand.print(BenchmarkResult.read(folder), folder, line().getOut());
  }

  private static void save(
      Path folder, ScaleResults results, String command, String start, MachineInfo machine) {
    try {
      results.write(folder);
      ScaleReport.of(results, command, start, machine)
          .write(folder)
          .ifPresent(reason -> System.err.println("Failed to write the chart images: " + reason));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ScalePlan plan() {
    require(check.size() == 3, "--check must be three numbers, such as 5,3,3.");
    require(
        Stream.concat(counts.stream(), check.stream())
            .allMatch(count -> count >= 1 && count <= Layout.MAX_PROCESSES),
        "--counts and --check must be 1 to " + Layout.MAX_PROCESSES + ".");
    require(
        users >= MIN_USERS && maxUsers >= MIN_USERS,
        "--users and --max-users must be at least " + MIN_USERS + ".");
    require(
        seconds > 0 && idle > 0 && bound > 0 && trials > 0,
        "--seconds, --idle, --bound and --trials must be positive.");
    require(warmUp >= 0 && settle >= 0, "--warm-up and --settle must not be negative.");
    require(
        quota == 0 || quota >= ScalePlan.MIN_QUOTA,
        "--quota must be at least " + ScalePlan.MIN_QUOTA + ".");
    return new ScalePlan(
        Set.copyOf(parts),
        counts.stream().distinct().sorted().toList().reversed(),
        users,
        new Layout(check.get(0), check.get(1), check.get(2)),
        Duration.ofSeconds(warmUp),
        Duration.ofSeconds(settle),
        Duration.ofSeconds(seconds),
        Duration.ofSeconds(idle),
        quota,
        maxUsers,
        Duration.ofMillis(bound),
        trials);
  }

  private void require(boolean condition, String message) {
    if (!condition) {
      throw new ParameterException(line(), message);
    }
  }

  private CommandLine line() {
    return Objects.requireNonNull(spec).commandLine();
  }
}
