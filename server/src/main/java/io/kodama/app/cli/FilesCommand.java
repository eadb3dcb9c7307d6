package io.kodama.app.cli;

import io.kodama.app.FileMigration;
import io.kodama.app.Installation;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.StartupException;
import java.io.PrintWriter;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Manages file storage, whether or not the server is running. */
@Command(
    name = "files",
    description = "Looks after the files that people send.",
    subcommands = FilesCommand.Move.class)
final class FilesCommand implements Runnable {

  @Spec private @Nullable CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        Objects.requireNonNull(spec).commandLine(), "Say what to do: move.");
  }

  private enum Destination {
    S3,
    FOLDER
  }

  @Command(
      name = "move",
      description = {
        "Copies all files from files.dir to files.s3.bucket, or back, and checks each copy.",
        "People go on; it can be repeated, and removes nothing unless told."
      },
      sortOptions = false)
  static final class Move extends InstallationCommand {

    @Option(
        names = "--to",
        order = 1,
        required = true,
        paramLabel = "s3|folder",
        description = "Where the files are to be.")
    private Destination to = Destination.S3;

    @Option(
        names = "--remove",
        order = 1,
        description =
            "Removes each file from the other place, once it is read here as it was sent.")
    private boolean deleteSource;

    @Override
    int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
      boolean isComplete =
          FileMigration.run(
              installation, config, to == Destination.S3, deleteSource, linePrinter(out));
      return isComplete ? 0 : 1;
    }
  }
}
