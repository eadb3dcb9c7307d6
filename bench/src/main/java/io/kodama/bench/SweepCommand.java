package io.kodama.bench;

import io.kodama.bench.report.BenchmarkResult;
import io.kodama.bench.scenario.ScenarioResult;
import io.kodama.bench.sweep.Sweep;
import io.kodama.bench.target.MachineInfo;
import io.kodama.local.ServerProgram;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs the {@link Sweep}, and prints the operations that miss its bound. */
@Command(
    name = "sweep",
    description = "Time every operation through each interface, on small and large data.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    usageHelpWidth = 100)
final class SweepCommand implements Callable<Integer> {

  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = "--messages",
      description = "Number of messages in the large dataset. Default: ${DEFAULT-VALUE}.")
  private int messages = 1_000_000;

  @Option(
      names = "--only",
      paramLabel = "REGEX",
      description = "Run only the operations whose name contains a match, such as ' slack '.")
  private Pattern selection = Pattern.compile("");

  @Option(names = "--samples", description = "Calls of each operation. Default: ${DEFAULT-VALUE}.")
  private int samples = 20;

  @Option(
      names = "--cache",
      paramLabel = "DIR",
      description = "Keep the loaded datasets here, and start later runs from a copy.")
  private @Nullable Path cache;

  @Option(
      names = "--server-jar",
      defaultValue = "${sys:kodama.server.jar:-server/target/kodama.jar}",
      description = "Server JAR to start. Default: ${DEFAULT-VALUE}.")
  private Path jar = Path.of("server/target/kodama.jar");

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Set a setting of the started server. Can be repeated.")
  private Map<String, String> settings = new TreeMap<>();

  @Option(
      names = "--out",
      description =
          "Output directory for result.json and report.html. Default: bench-results/sweep-TIME.")
  private @Nullable Path out;

  @Override
  public Integer call() throws IOException, InterruptedException, SQLException {
    CommandLine line = Objects.requireNonNull(spec).commandLine();
    if (samples < 1 || samples > 25) {
      throw new ParameterException(
          line, "--samples must be 1 to 25, because more calls exceed rate limits, not " + samples);
    }
    MachineInfo machine = MachineInfo.capture();
    Instant start = InstantSource.system().instant().truncatedTo(ChronoUnit.MILLIS);
    TerminalProgress terminal = TerminalProgress.standardError();
    Path checkout = jar.toAbsolutePath().resolve("../../..").normalize();
    ScenarioResult outcome;
    try {
      outcome =
          new Sweep(ServerProgram.jar(jar), checkout, settings, selection, samples, cache, terminal)
              .run(messages);
    } finally {
      terminal.clear();
    }
    BenchmarkResult result =
        ScenarioCommand.result(
            "sweep",
            "embedded",
            line,
            machine,
            start,
            outcome,
            Stream.concat(outcome.problems().stream(), outcome.notes().stream()).toList());
    Path results =
        out == null
            ? Path.of("bench-results", "sweep-" + start.toString().replaceAll("[:.]", ""))
            : out;
    result.write(results);
    PrintWriter writer = line.getOut();
    for (List<String> row : outcome.tables().getFirst().rows()) {
      writer.printf("p95 %6s ms  %s%n", row.get(5), row.getFirst());
    }
    outcome.problems().forEach(writer::println);
    return ScenarioCommand.print(result, results, writer);
  }
}
