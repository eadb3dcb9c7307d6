package io.kodama.app.cli;

import io.kodama.app.ClusterMigration;
import io.kodama.app.Installation;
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
      "Copies all that a server by itself has to a cluster's database and place for files.",
      "Run it first while people chat: that shows how long it takes, and changes nothing for them. Then stop the",
      "server, run it again, and start the cluster. It can be repeated until people write there.",
      "Connect as the owner of the cluster's schema: KODAMA_DB_USER and KODAMA_DB_PASSWORD_FILE override the file."
    },
    sortOptions = false)
final class MoveCommand extends InstallationCommand {

  @Option(
      names = "--to",
      order = 1,
      required = true,
      paramLabel = "FILE",
      description = "The settings of the cluster, none of whose servers runs yet.")
  private Path to = Path.of("");

  @Spec private @Nullable CommandSpec command;

  @Override
  int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
    Config cluster =
        TargetClusterConfig.load(
            to, System.getenv(), Objects.requireNonNull(command).commandLine().getParseResult());
    new ClusterMigration(installation, config, cluster, linePrinter(out)).run();
    out.println(
        installation.isServerRunning()
            ? "The server still runs, and what is written there from now on is missing in the cluster: stop it, and run this again."
            : "All of it is there: start the cluster. Keep %s until you have seen that all is well."
                .formatted(config.dataDir()));
    return 0;
  }
}
