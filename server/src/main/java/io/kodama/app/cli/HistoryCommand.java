package io.kodama.app.cli;

import io.kodama.app.HistoryCheck;
import io.kodama.app.HistoryMigration;
import io.kodama.app.Installation;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.StartupException;
import java.io.PrintWriter;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Manages where messages are stored, whether or not the servers are running. */
@Command(
    name = "history",
    description = "Looks after where messages lie.",
    subcommands = {HistoryCommand.Move.class, HistoryCommand.Check.class})
final class HistoryCommand implements Runnable {

  @Spec private @Nullable CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        Objects.requireNonNull(spec).commandLine(), "Say what to do: move or check.");
  }

  private enum Destination {
    CASSANDRA,
    POSTGRES
  }

  @Command(
      name = "move",
      description = {
        "Moves the messages from PostgreSQL to cassandra.nodes, or back, and" + " compares.",
        "People go on; it can be repeated, and undone by moving the other way."
      },
      sortOptions = false)
  static final class Move extends InstallationCommand {

    @Option(
        names = "--to",
        order = 1,
        required = true,
        paramLabel = "cassandra|postgres",
        description = "Where the messages are to be.")
    private Destination to = Destination.CASSANDRA;

    @Override
    int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
      boolean isComplete =
          HistoryMigration.run(installation, config, to == Destination.CASSANDRA, linePrinter(out));
      return isComplete ? 0 : 1;
    }
  }

  @Command(
      name = "check",
      description = {
        "Looks whether every message is in PostgreSQL or in cassandra.nodes, and names those that"
            + " are in neither.",
        "For after a restore, or the loss of disks. People go on."
      },
      sortOptions = false)
  static final class Check extends InstallationCommand {

    @Option(
        names = "--give-up",
        order = 1,
        paramLabel = "COUNT",
        description =
            "Has them count as deleted, for good, if they are exactly so many. Their rooms can"
                + " then be read again.")
    private @Nullable Long giveUp;

    @Override
    int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
      OptionalLong count = giveUp == null ? OptionalLong.empty() : OptionalLong.of(giveUp);
      return HistoryCheck.run(installation, config, count, linePrinter(out)) ? 0 : 1;
    }
  }
}
