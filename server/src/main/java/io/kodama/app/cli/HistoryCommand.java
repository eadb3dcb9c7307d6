package io.kodama.app.cli;

import io.kodama.app.HistoryCheck;
import io.kodama.app.HistoryMigration;
import io.kodama.app.Installation;
import io.kodama.core.audit.Action;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.StartupException;
import java.io.PrintWriter;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Manages where messages are stored, whether or not the servers are running. */
@Command(
    name = "history",
    description = "Manage message storage in PostgreSQL and Cassandra.",
    subcommands = {HistoryCommand.Move.class, HistoryCommand.Check.class})
final class HistoryCommand extends CommandGroup {

  private enum Destination {
    CASSANDRA,
    POSTGRES
  }

  @Command(
      name = "move",
      description = {
        "Move messages from PostgreSQL to Cassandra (cassandra.nodes), or back, and verify them.",
        "Servers can keep running. The command is safe to repeat. To undo it, move the messages in"
            + " the other direction."
      },
      sortOptions = false)
  @Audited(Action.DATA_MOVE_STARTED)
  static final class Move extends InstallationCommand {

    @Option(
        names = "--to",
        order = 1,
        required = true,
        paramLabel = "cassandra|postgres",
        description = "Destination store.")
    private Destination to = Destination.CASSANDRA;

    @Override
    int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
      installation.audit(Action.DATA_MOVE_STARTED.on("messages").with("destination", to));
      boolean isComplete =
          HistoryMigration.run(installation, config, to == Destination.CASSANDRA, linePrinter(out));
      return isComplete ? 0 : 1;
    }
  }

  @Command(
      name = "check",
      description = {
        "Check that every message exists in PostgreSQL or Cassandra, and list the missing ones.",
        "Run it after a restore or a disk failure. Servers can keep running."
      },
      sortOptions = false)
  @Audited(Action.LOST_MESSAGES_DELETED)
  static final class Check extends InstallationCommand {

    @Option(
        names = "--give-up",
        order = 1,
        paramLabel = "COUNT",
        description =
            "Permanently mark the missing messages as deleted, so that their rooms can be read"
                + " again. COUNT must equal the number of missing messages.")
    private @Nullable Long giveUp;

    @Override
    int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
      OptionalLong count = giveUp == null ? OptionalLong.empty() : OptionalLong.of(giveUp);
      boolean isComplete = HistoryCheck.run(installation, config, count, linePrinter(out));
      if (isComplete && giveUp != null) {
        installation.audit(Action.LOST_MESSAGES_DELETED.on("").with("count", giveUp));
      }
      return isComplete ? 0 : 1;
    }
  }
}
