package io.kodama.app.cli;

import io.kodama.app.FileMove;
import io.kodama.app.Installation;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.StartFailure;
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

  private enum Place {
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
  static final class Move extends OnInstallation {

    @Option(
        names = "--to",
        order = 1,
        required = true,
        paramLabel = "s3|folder",
        description = "Where the files are to be.")
    private Place to = Place.S3;

    @Option(
        names = "--remove",
        order = 1,
        description =
            "Removes each file from the other place, once it is read here as it was sent.")
    private boolean removes;

    @Override
    int work(Installation installation, Config config, PrintWriter out) throws StartFailure {
      boolean isWhole = FileMove.run(installation, config, to == Place.S3, removes, lines(out));
      return isWhole ? 0 : 1;
    }
  }
}
