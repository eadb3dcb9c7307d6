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
    description = "Manage the search index.",
    subcommands = SearchCommand.Rebuild.class)
final class SearchCommand implements Runnable {

  @Spec private @Nullable CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        Objects.requireNonNull(spec).commandLine(), "Missing subcommand: rebuild.");
  }

  @Command(
      name = "rebuild",
      description = {
        "Rebuild the search index of every server from the database.",
        "Running servers begin within seconds, and others at their next start. Searches use the old"
            + " index until the new one is complete."
      },
      sortOptions = false)
  static final class Rebuild extends InstallationCommand {

    @Override
    int execute(Installation installation, Config config, PrintWriter out) {
      new PostgresSearchStore(installation.stores().database()).requestIndexRebuild();
      out.println(
          "Requested a rebuild of the search index on every server. Search remains available during"
              + " the rebuild.");
      return 0;
    }
  }
}
