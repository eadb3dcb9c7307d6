package io.kodama.app.cli;

import io.kodama.app.Installation;
import io.kodama.feature.importexport.ExportRunner;
import io.kodama.feature.importexport.exports.Exporter;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.StartupException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Exports rooms and messages to a ZIP archive. */
@Command(
    name = "export",
    description = {
      "Exports rooms with their users, messages and files to a zip, also while the server runs.",
      "Passwords and other credentials are not exported; use the backup command for a full copy."
    },
    sortOptions = false)
final class ExportCommand extends InstallationCommand {

  @Parameters(paramLabel = "FILE", description = "The zip; it must not be there yet.")
  private Path file = Path.of("");

  @Option(
      names = "--format",
      order = 1,
      paramLabel = "kodama|mattermost|html",
      description = {
        "kodama: for the import command of another Kodama server.",
        "mattermost: Mattermost's bulk import format. html: pages to read without a server.",
        "Default: ${DEFAULT-VALUE}"
      })
  private Exporter.OutputFormat kind = Exporter.OutputFormat.KODAMA;

  @Option(
      names = "--room",
      order = 1,
      paramLabel = "NAME",
      description = "Only this room, by its name or id; can be given again.")
  private List<String> rooms = List.of();

  @Option(
      names = "--person",
      order = 1,
      paramLabel = "NAME",
      description = "Only what this user can see: their rooms, without email addresses.")
  private @Nullable String username;

  @Override
  int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
    Exporter.Summary summary =
        ExportRunner.run(
            installation.stores(), config, file, kind, rooms, username, this::printToStderr);
    summary.omitted().forEach(out::println);
    out.printf("%s has %,d rooms with %,d messages%n", file, summary.rooms(), summary.messages());
    return 0;
  }
}
