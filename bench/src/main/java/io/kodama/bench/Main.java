package io.kodama.bench;

import io.kodama.bench.scenario.BurstScenario;
import io.kodama.bench.scenario.CapacityScenario;
import io.kodama.bench.scenario.ChangesScenario;
import io.kodama.bench.scenario.ConnectionsScenario;
import io.kodama.bench.scenario.EventsScenario;
import io.kodama.bench.scenario.FanoutScenario;
import io.kodama.bench.scenario.FilesScenario;
import io.kodama.bench.scenario.HistoryScenario;
import io.kodama.bench.scenario.LatencyScenario;
import io.kodama.bench.scenario.OverloadScenario;
import io.kodama.bench.scenario.Scenario;
import io.kodama.bench.scenario.ScenarioException;
import io.kodama.bench.scenario.SearchScenario;
import io.kodama.bench.scenario.SoakScenario;
import io.kodama.bench.scenario.StormScenario;
import io.kodama.local.LocalClusterException;
import io.kodama.local.ParseOnlyMode;
import java.time.InstantSource;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * Entry point of {@code ./kodama bench}. Exits with 0 if all messages were reconciled, 1 if they
 * were not or the run failed, and 2 on a usage error.
 */
@Command(
    name = "./kodama bench",
    description = {
      "Puts a server under load over the protocol that every client speaks, and accounts for every"
          + " message.",
      ""
    },
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "SCENARIO|compare|jmh",
    commandListHeading = "%nScenarios, and what to do with their results:%n",
    footer = {
      "",
      "Where: --embedded (default) starts one process with everything inside, --cluster a cluster",
      "on this machine; --url URL --api-key KEY takes a server that runs. All that is started is",
      "taken away again. Flags are the same everywhere: ./kodama bench SCENARIO -h",
      "",
      "  ./kodama bench latency",
      "  ./kodama bench capacity --cluster --seconds 30",
      "  ./kodama bench connections --cluster --gateways 6 --users 100000",
      "  ./kodama bench compare bench-results/A bench-results/B",
      "  ./kodama bench jmh Fanout      times the server's inner parts, with the memory they take",
      "",
      "The last line on standard output is the result; the exit status is 0 only if every message",
      "was accounted for. result.json, report.html and a picture of each chart go to",
      "bench-results/, or to --out DIR.",
      "How to read them: docs/benchmarks/README.md"
    },
    usageHelpWidth = 100,
    subcommands = GeneratorCommand.class)
public final class Main implements Runnable {

  @Spec private @Nullable CommandSpec spec;

  private Main() {}

  public static void main(String[] args) {
    System.setProperty("java.awt.headless", "true"); // charts are rendered without a display
    CommandLine line = commandLine();
    ParseOnlyMode.applyTo(line);
    System.exit(line.execute(args));
  }

  static CommandLine commandLine() {
    CommandLine line = new CommandLine(new Main());
    addScenario(line, "latency", "percentiles by rate", new LatencyScenario());
    addScenario(line, "capacity", "the highest rate that holds", new CapacityScenario());
    addScenario(
        line, "burst", "100,000 messages at once, until all is delivered", new BurstScenario());
    addScenario(
        line, "overload", "four times what it can take, for a minute", new OverloadScenario());
    addScenario(
        line, "connections", "many who only listen: rate, memory", new ConnectionsScenario());
    addScenario(line, "fanout", "one room with everybody in it", new FanoutScenario());
    addScenario(
        line, "events", "live events, beside other servers where installed", new EventsScenario());
    addScenario(line, "storm", "a server is killed, everybody comes back", new StormScenario());
    addScenario(line, "soak", "a day in small, for as long as asked", new SoakScenario());
    addScenario(line, "history", "pages out of a long past", new HistoryScenario());
    addScenario(
        line, "search", "words out of a long past, and how soon new ones", new SearchScenario());
    addScenario(
        line, "changes", "edits that everybody hears of, beside messages", new ChangesScenario());
    addScenario(
        line, "files", "a hundred at once, down and up, beside messages", new FilesScenario());
    line.addSubcommand(new CompareCommand());
    line.addSubcommand(new ViewersCommand());
    line.setCaseInsensitiveEnumValuesAllowed(true); // applies to the subcommands added above
    line.setExecutionExceptionHandler(
        (failure, command, parsed) -> {
          if (failure instanceof LocalClusterException || failure instanceof ScenarioException) {
            command.getErr().println(failure.getMessage());
          } else {
            failure.printStackTrace(command.getErr());
          }
          return 1;
        });
    return line;
  }

  private static void addScenario(
      CommandLine line, String name, String description, Scenario scenario) {
    line.addSubcommand(name, new ScenarioCommand(name, scenario, InstantSource.system()));
    Objects.requireNonNull(line.getSubcommands().get(name))
        .getCommandSpec()
        .usageMessage()
        .description(description);
  }

  /** Prints the usage when no scenario is given. */
  @Override
  public void run() {
    CommandLine line = Objects.requireNonNull(spec).commandLine();
    line.usage(line.getOut());
  }
}
