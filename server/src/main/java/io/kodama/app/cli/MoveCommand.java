package io.kodama.app.cli;

import io.kodama.app.ClusterMigration;
import io.kodama.app.Installation;
import io.kodama.core.audit.Action;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.StartupException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Migrates an embedded server to a cluster. */
@Command(
    name = "move",
    description = {
      "Migrate an embedded server's database and files to a cluster.",
      "You can do a trial run while the server is running, to see how long it takes. Users are not"
          + " affected.",
      "Then stop the server, run the command again, and start the cluster. The command can be"
          + " repeated until users write to the cluster.",
      "Connect as the owner of the cluster's schema. KODAMA_DB_USER and KODAMA_DB_PASSWORD_FILE"
          + " override the configuration file."
    },
    sortOptions = false)
@Audited(Action.DATA_MOVE_STARTED)
final class MoveCommand extends InstallationCommand {

  @Option(
      names = "--to",
      order = 1,
      required = true,
      paramLabel = "FILE",
      description = "Configuration file of the cluster. Its servers must not be running yet.")
  private Path to = Path.of("");

  @Spec private @Nullable CommandSpec command;

  @Override
  int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
    Config cluster =
        TargetClusterConfig.load(
            to, System.getenv(), Objects.requireNonNull(command).commandLine().getParseResult());
    installation.audit(Action.DATA_MOVE_STARTED.on("").with("destination", "cluster"));
    new ClusterMigration(installation, config, cluster, linePrinter(out)).run();
    out.println(
        installation.isServerRunning()
            ? "The server is still running, so the cluster will not have its new data. Stop the"
                + " server and run this command again."
            : "The migration is complete. Start the cluster, and keep %s until you have verified that it works."
                .formatted(config.dataDir()));
    return 0;
  }
}
