package io.kodama.app.cli;

import io.kodama.app.Installation;
import io.kodama.app.backup.BackupRestorer;
import io.kodama.core.audit.Action;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.runtime.SystemdService;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** Restores a backup and opens its database to verify it. */
@Command(
    name = "restore",
    description = {
      "Restore a backup into an empty data directory and verify it.",
      "Then start the server with that data directory."
    },
    sortOptions = false)
@Audited(Action.BACKUP_RESTORED)
final class RestoreCommand implements Callable<Integer> {

  @Spec private @Nullable CommandSpec spec;

  @Parameters(
      paramLabel = "FILE",
      description =
          "A nightly or manual backup: a path, or a URL such as s3://BUCKET/kodama-backups/NAME.")
  private String location = "";

  @Option(
      names = {"-i", "--identity"},
      paramLabel = "KEY_FILE",
      description = "File with the age private key, for an encrypted backup. Can be repeated.")
  private List<Path> keyFiles = new ArrayList<>();

  @Option(
      names = "--skip-missing-uploads",
      description =
          "Restore a deduplicated backup even if uploads are missing or damaged, and list them.")
  private boolean skipsMissingUploads;

  @Override
  public Integer call() throws StartupException {
    var line = Objects.requireNonNull(spec).commandLine();
    PrintWriter out = line.getOut();
    Config config = ConfigFlags.load(line.getParseResult(), System.getenv());
    for (String upload : BackupRestorer.restore(config, location, keyFiles, skipsMissingUploads)) {
      line.getErr().println("warning: skipped the missing or damaged upload " + upload);
    }
    line.getErr().flush();
    try (Installation installation = Installation.open(config)) {
      installation.audit(Action.BACKUP_RESTORED.on("").with("file", location));
      out.printf(
          "Restored %,d messages to %s. %s%n",
          installation.stores().rooms().totals().messages(),
          config.dataDir(),
          nextStep(line.getParseResult(), config));
    }
    out.flush();
    return 0;
  }

  private static String nextStep(ParseResult parsed, Config config) {
    boolean hasCustomLocation =
        parsed.hasMatchedOption("--data") || parsed.hasMatchedOption("--config");
    return SystemdService.ofPackage()
        .filter(_ -> !hasCustomLocation)
        .map(service -> "Start the server: sudo systemctl start " + service)
        .orElse("Start the server with --data " + config.dataDir());
  }
}
