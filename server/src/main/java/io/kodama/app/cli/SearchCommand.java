package io.kodama.app.cli;

import io.kodama.app.Installation;
import io.kodama.feature.search.PostgresSearchStore;
import io.kodama.platform.config.Config;
import java.io.PrintWriter;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Manages the search index while the server is running. */
@Command(
    name = "search",
    description = "Looks after the index with which messages are found.",
    subcommands = SearchCommand.Rebuild.class)
final class SearchCommand implements Runnable {

  @Spec private @Nullable CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        Objects.requireNonNull(spec).commandLine(), "Say what to do: rebuild.");
  }

  @Command(
      name = "rebuild",
      description = {
        "Has every server build its index anew from the database, within seconds or when it"
            + " starts.",
        "People search on in the old one until then."
      },
      sortOptions = false)
  static final class Rebuild extends InstallationCommand {

    @Override
    int execute(Installation installation, Config config, PrintWriter out) {
      new PostgresSearchStore(installation.stores().database()).requestIndexRebuild();
      out.println("Every server builds its search index anew; people search on meanwhile.");
      return 0;
    }
  }
}
