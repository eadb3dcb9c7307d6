package io.kodama.command;

import io.kodama.app.HistoryMove;
import io.kodama.app.Installation;
import io.kodama.config.Config;
import io.kodama.runtime.StartFailure;
import java.io.PrintWriter;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Looks after where messages lie, while the servers run or not. */
@Command(
    name = "history",
    description = "Looks after where messages lie.",
    subcommands = HistoryCommand.Move.class)
final class HistoryCommand implements Runnable {

  @Spec private @Nullable CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        Objects.requireNonNull(spec).commandLine(), "Say what to do: move.");
  }

  private enum Place {
    CASSANDRA,
    POSTGRES
  }

  @Command(
      name = "move",
      description = {
        "Moves the text of most messages from PostgreSQL to cassandra.nodes, or back, and"
            + " compares.",
        "People go on; it can be repeated, and undone by moving the other way."
      },
      sortOptions = false)
  static final class Move extends OnInstallation {

    @Option(
        names = "--to",
        order = 1,
        required = true,
        paramLabel = "cassandra|postgres",
        description = "Where the messages are to be.")
    private Place to = Place.CASSANDRA;

    @Override
    int work(Installation installation, Config config, PrintWriter out) throws StartFailure {
      boolean isWhole =
          HistoryMove.run(
              installation,
              config,
              to == Place.CASSANDRA,
              line -> {
                out.println(line);
                out.flush();
              });
      return isWhole ? 0 : 1;
    }
  }
}
