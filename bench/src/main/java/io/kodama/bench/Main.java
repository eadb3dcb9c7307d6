package io.kodama.bench;

import io.kodama.bench.cost.CostCommand;
import io.kodama.bench.publish.PublishCommand;
import io.kodama.bench.regression.RegressionCommand;
import io.kodama.bench.scenario.BulkScenario;
import io.kodama.bench.scenario.BurstScenario;
import io.kodama.bench.scenario.CapacityScenario;
import io.kodama.bench.scenario.ChangesScenario;
import io.kodama.bench.scenario.ConnectionsScenario;
import io.kodama.bench.scenario.EventsScenario;
import io.kodama.bench.scenario.FanoutScenario;
import io.kodama.bench.scenario.FilesScenario;
import io.kodama.bench.scenario.HistoryScenario;
import io.kodama.bench.scenario.IdleScenario;
import io.kodama.bench.scenario.LatencyScenario;
import io.kodama.bench.scenario.OverloadScenario;
import io.kodama.bench.scenario.RelevanceScenario;
import io.kodama.bench.scenario.RetainedValuesScenario;
import io.kodama.bench.scenario.Scenario;
import io.kodama.bench.scenario.ScenarioException;
import io.kodama.bench.scenario.SearchScenario;
import io.kodama.bench.scenario.SlackScenario;
import io.kodama.bench.scenario.SoakScenario;
import io.kodama.bench.scenario.StormScenario;
import io.kodama.bench.scenario.VotesScenario;
import io.kodama.bench.scenario.WorkdayScenario;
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
      "Run a load test over the public client protocol and verify the delivery of every message.",
      ""
    },
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "SCENARIO|compare|jmh",
    commandListHeading = "%nScenarios and commands:%n",
    footer = {
      "",
      "--embedded (the default) starts an embedded server, and --cluster starts a local cluster.",
      "Both are removed after the run. --url URL --api-key KEY uses a running server.",
      "All scenarios accept the same options: ./kodama bench SCENARIO -h",
      "",
      "  ./kodama bench workday --users 15000",
      "  ./kodama bench workday --users 1000 --warm-up 10      a cold server",
      "  ./kodama bench latency",
      "  ./kodama bench capacity --cluster --seconds 30",
      "  ./kodama bench connections --cluster --gateways 6 --users 100000",
      "  ./kodama bench compare bench-results/A bench-results/B",
      "  ./kodama bench jmh Fanout      run microbenchmarks and report time and allocation",
      "",
      "The last line of standard output is the result. The exit status is 0 only if every message",
      "was accounted for. result.json, report.html and an image of each chart are written to",
      "bench-results/, or to --out DIR.",
      "For the method, see docs/internals/benchmarks.md."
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

  public static CommandLine commandLine() {
    CommandLine line = new CommandLine(new Main());
    addScenario(
        line,
        "workday",
        "Simulate a team that uses the web app, and measure the latency of each action.",
        new WorkdayScenario());
    addScenario(
        line,
        "latency",
        "Measure latency percentiles at several message rates.",
        new LatencyScenario());
    addScenario(
        line, "capacity", "Find the highest sustainable message rate.", new CapacityScenario());
    addScenario(
        line,
        "burst",
        "Send 100,000 messages at once and measure the time to deliver them.",
        new BurstScenario());
    addScenario(
        line,
        "overload",
        "Send at four times the server's capacity for one minute.",
        new OverloadScenario());
    addScenario(
        line,
        "connections",
        "Measure the connection rate and the memory use of idle connections.",
        new ConnectionsScenario());
    addScenario(
        line,
        "fanout",
        "Measure delivery to one room that contains all users.",
        new FanoutScenario());
    addScenario(
        line,
        "events",
        "Measure live events, and compare with other servers that are installed.",
        new EventsScenario());
    addScenario(
        line,
        "small-rooms",
        "Measure only the live events in rooms of ten, and compare with NATS.",
        new EventsScenario().smallRoomsOnly());
    addScenario(
        line,
        "game",
        "Measure rooms of ten players who each publish a retained value 20 times a second.",
        RetainedValuesScenario.GAME);
    addScenario(
        line,
        "prices",
        "Measure a price feed that a backend publishes to 10,000 watchers.",
        RetainedValuesScenario.PRICES);
    addScenario(
        line,
        "storm",
        "Kill a server and measure how fast its clients reconnect.",
        new StormScenario());
    addScenario(
        line,
        "soak",
        "Run a mixed workload for a long time and check for memory growth.",
        new SoakScenario());
    addScenario(
        line, "history", "Measure page reads from a large message history.", new HistoryScenario());
    addScenario(
        line,
        "search",
        "Measure search latency in a large history, and the indexing delay.",
        new SearchScenario());
    var relevance = new RelevanceScenario();
    addScenario(line, "relevance", "Score search results against labeled queries.", relevance);
    Objects.requireNonNull(line.getSubcommands().get("relevance")).addMixin("sets", relevance);
    addScenario(
        line,
        "changes",
        "Measure the delivery of edits under message load.",
        new ChangesScenario());
    addScenario(
        line,
        "votes",
        "Compare the cost of votes, confirmations and reactions.",
        new VotesScenario());
    addScenario(
        line,
        "files",
        "Measure 100 concurrent uploads and downloads under message load.",
        new FilesScenario());
    addScenario(line, "slack", "Measure chat.postMessage calls of one bot.", new SlackScenario());
    addScenario(
        line,
        "bulk",
        "Measure an import, its indexing, exports, a backup and a restore under message load.",
        new BulkScenario(InstantSource.system()));
    addScenario(line, "idle", "Measure startup time and idle memory.", new IdleScenario());
    line.addSubcommand(new SweepCommand());
    line.addSubcommand(new PeersCommand());
    line.addSubcommand(new ScaleCommand());
    line.addSubcommand(new PublishCommand());
    line.addSubcommand(new CompareCommand());
    line.addSubcommand(new CostCommand());
    line.addSubcommand(new RegressionCommand());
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
