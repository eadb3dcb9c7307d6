package io.kodama.app.cli;

import io.kodama.app.Installation;
import io.kodama.core.audit.Exemption;
import io.kodama.feature.search.PostgresSearchStore;
import io.kodama.feature.search.PostgresSearchStore.Confirmation;
import io.kodama.feature.search.SearchSettings;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.runtime.WritableDirectory;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;

/** Manages the search index while the server is running. */
@Command(
    name = "search",
    description = "Manage the search index.",
    subcommands = SearchCommand.Rebuild.class)
final class SearchCommand extends CommandGroup {

  @Command(
      name = "rebuild",
      description = {
        "Rebuild the search index of every server from the database.",
        "Running servers begin within seconds, and others at their next start. Searches use the old"
            + " index until the new one is complete."
      },
      sortOptions = false)
  @NotAudited(Exemption.MAINTENANCE)
  static final class Rebuild extends InstallationCommand {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration EMBEDDED_TIMEOUT = Duration.ofMinutes(2);

    /** The number of running servers is unknown, so each gets this long to report a failure. */
    private static final Duration CLUSTER_WAIT = Duration.ofSeconds(10);

    @Override
    int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
      PostgresSearchStore store = new PostgresSearchStore(installation.stores().database());
      long generation = store.requestIndexRebuild();
      Optional<String> failure = Optional.empty();
      if (config.composition() == Composition.CLUSTER) {
        StartupException.pause(CLUSTER_WAIT);
      } else if (installation.isServerRunning()) {
        awaitConfirmation(store, generation);
      } else {
        failure =
            WritableDirectory.findProblem(config.get(SearchSettings.GROUP).dir())
                .map(problem -> "search.dir: " + problem);
      }
      Optional<Confirmation> confirmation = store.findConfirmation(generation);
      failure = failure.or(() -> confirmation.map(Confirmation::failure));
      if (failure.isPresent()) {
        throw new StartupException(
            "The rebuild cannot start until this is fixed: " + failure.get());
      }
      out.println(
          confirmation.isPresent()
              ? "The rebuild of the search index has started. Search remains available."
              : "Requested a rebuild of the search index. No server has confirmed it yet; a stopped server rebuilds its index at its next start.");
      return 0;
    }

    private static void awaitConfirmation(PostgresSearchStore store, long generation)
        throws StartupException {
      long deadline = System.nanoTime() + EMBEDDED_TIMEOUT.toNanos();
      while (store.findConfirmation(generation).isEmpty()) {
        if (System.nanoTime() - deadline > 0) {
          throw new StartupException("The server has not started the rebuild. Check its log.");
        }
        StartupException.pause(POLL_INTERVAL);
      }
    }
  }
}
