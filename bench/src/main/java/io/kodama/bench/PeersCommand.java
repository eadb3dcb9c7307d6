package io.kodama.bench;

import io.kodama.bench.peer.PeerComparison;
import io.kodama.bench.peer.PeerLoads;
import io.kodama.bench.peer.PeerServer;
import io.kodama.bench.peer.Row;
import io.kodama.bench.report.BenchmarkResult;
import io.kodama.bench.report.ReportTable;
import io.kodama.bench.scenario.ScenarioResult;
import io.kodama.bench.target.MachineInfo;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Compares running servers. Exits with 0 if every server completed its rows, whichever won. */
@Command(
    name = "peers",
    description = "Compare Kodama with running Centrifugo, Synapse and NATS servers.",
    footer = "For the servers file and the method, see docs/internals/peers.md.",
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    sortOptions = false,
    usageHelpWidth = 100)
final class PeersCommand implements Callable<Integer> {

  @Spec private @Nullable CommandSpec spec;

  @Parameters(paramLabel = "SERVERS", description = "A JSON file that lists the running servers.")
  private @Nullable Path servers;

  @Option(
      names = "--rows",
      split = ",",
      description = "Rows to measure: ${COMPLETION-CANDIDATES}. Default: all.",
      showDefaultValue = CommandLine.Help.Visibility.NEVER)
  private final List<Row> rows = new ArrayList<>();

  @Option(names = "--repeats", description = "Measurements of each server in each row.")
  private int repeats = 3;

  @Option(names = "--clients", description = "Connections for live events, reconnects and memory.")
  private int clients = 10_000;

  @Option(names = "--users", description = "Users who send durable messages, in pairs.")
  private int users = 200;

  @Option(names = "--messages", description = "Stored messages for history and search.")
  private int messages = 2_500;

  @Option(names = "--max-rate", description = "The highest message rate to try, per second.")
  private int maxRate = 1_000_000;

  @Option(names = "--seconds", description = "Duration of each step, in seconds.")
  private int seconds = 8;

  @Option(names = "--warm-up", description = "Seconds of warm-up load for each server and row.")
  private int warmUp = 20;

  @Option(names = "--settle", description = "Idle seconds before memory is read.")
  private int settle = 40;

  @Option(names = "--out", description = "Output directory. Default: bench-results/peers-TIME.")
  private @Nullable Path out;

  @Override
  public Integer call() throws IOException {
    CommandLine line = Objects.requireNonNull(spec).commandLine();
    PeerLoads loads =
        new PeerLoads(
            atLeast("--clients", clients, PeerComparison.SMALL_ROOM_SIZE),
            atLeast("--users", users, 2) / 2 * 2,
            atLeast("--messages", messages, PeerComparison.MIN_MESSAGES),
            atLeast("--max-rate", maxRate, 1),
            atLeast("--seconds", seconds, 1),
            atLeast("--warm-up", warmUp, 0),
            atLeast("--settle", settle, 0),
            atLeast("--repeats", repeats, 1));
    MachineInfo machine = MachineInfo.capture();
    Instant start = InstantSource.system().instant().truncatedTo(ChronoUnit.MILLIS);
    ScenarioResult outcome =
        new PeerComparison(
                PeerServer.read(Objects.requireNonNull(servers)),
                loads,
                TerminalProgress.standardError())
            .run(rows.isEmpty() ? EnumSet.allOf(Row.class) : EnumSet.copyOf(rows));
    BenchmarkResult result =
        ScenarioCommand.result(
            "peers", "running servers", line, machine, start, outcome, outcome.notes());
    Path results =
        out == null
            ? Path.of("bench-results", "peers-" + start.toString().replaceAll("[:.]", ""))
            : out;
    result.write(results);
    outcome.tables().forEach(table -> print(table, line.getOut()));
    return ScenarioCommand.print(result, results, line.getOut());
  }

  private static void print(ReportTable table, PrintWriter writer) {
    writer.println(table.title());
    Stream.concat(Stream.of(table.columns()), table.rows().stream())
        .forEach(row -> writer.printf("  %-36s %12s %14s   %s%n", row.toArray()));
  }

  private int atLeast(String flag, int value, int min) {
    if (value < min) {
      throw new ParameterException(
          Objects.requireNonNull(spec).commandLine(),
          flag + " must be at least " + min + ", not " + value);
    }
    return value;
  }
}
