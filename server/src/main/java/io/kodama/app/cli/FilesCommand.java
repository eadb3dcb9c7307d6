package io.kodama.app.cli;

import io.kodama.app.FileMigration;
import io.kodama.app.Installation;
import io.kodama.core.audit.Action;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.StartupException;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Manages file storage, whether or not the server is running. */
@Command(
    name = "files",
    description = "Manage the storage of uploaded files.",
    subcommands = FilesCommand.Move.class)
final class FilesCommand extends CommandGroup {

  private enum Destination {
    S3,
    FOLDER
  }

  @Command(
      name = "move",
      description = {
        "Copy all files from files.dir to files.s3.bucket, or back, and verify each copy.",
        "Servers can keep running. The command is safe to repeat, and deletes nothing without"
            + " --remove."
      },
      sortOptions = false)
  @Audited(Action.DATA_MOVE_STARTED)
  static final class Move extends InstallationCommand {

    @Option(
        names = "--to",
        order = 1,
        required = true,
        paramLabel = "s3|folder",
        description = "Destination storage.")
    private Destination to = Destination.S3;

    @Option(
        names = "--remove",
        order = 1,
        description = "Delete each file from the source after its copy is verified.")
    private boolean deleteSource;

    @Override
    int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
      installation.audit(Action.DATA_MOVE_STARTED.on("files").with("destination", to));
      boolean isComplete =
          FileMigration.run(
              installation, config, to == Destination.S3, deleteSource, linePrinter(out));
      return isComplete ? 0 : 1;
    }
  }
}
