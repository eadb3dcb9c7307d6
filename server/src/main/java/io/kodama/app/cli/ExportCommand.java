package io.kodama.app.cli;

import io.kodama.app.Installation;
import io.kodama.core.audit.Action;
import io.kodama.feature.importexport.ExportRunner;
import io.kodama.feature.importexport.exports.Exporter;
import io.kodama.feature.importexport.exports.OutputFormat;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.StartupException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Exports rooms and messages to a ZIP archive. */
@Command(
    name = "export",
    description = {
      "Export rooms with their users, messages and files to a ZIP file.",
      "The server can keep running. Passwords and other credentials are not exported; use the"
          + " backup command for a full copy."
    },
    sortOptions = false)
@Audited(Action.ROOMS_EXPORTED)
final class ExportCommand extends InstallationCommand {

  @Parameters(paramLabel = "FILE", description = "ZIP file to create. It must not exist.")
  private Path file = Path.of("");

  @Option(
      names = "--format",
      order = 1,
      paramLabel = "kodama|mattermost|html",
      description = {
        "Output format. kodama: for the import command of another Kodama server.",
        "mattermost: Mattermost's bulk import format. html: static pages to read without a server.",
        "Default: ${DEFAULT-VALUE}"
      })
  private OutputFormat kind = OutputFormat.KODAMA;

  @Option(
      names = "--room",
      order = 1,
      paramLabel = "NAME",
      description = "Export only this room, specified by name or ID. Can be repeated.")
  private List<String> rooms = List.of();

  @Option(
      names = "--person",
      order = 1,
      paramLabel = "NAME",
      description = "Export only the rooms that this user can see, without email addresses.")
  private @Nullable String username;

  @Override
  int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
    Exporter.Summary summary =
        ExportRunner.run(
            installation.stores(),
            InstantSource.system(),
            config,
            file,
            kind,
            rooms,
            username,
            this::printToStderr);
    summary.omitted().forEach(out::println);
    out.printf(
        "Wrote %s with %,d rooms and %,d messages.%n", file, summary.rooms(), summary.messages());
    return 0;
  }
}
