package io.kodama.app.cli;

import io.kodama.app.Installation;
import io.kodama.app.backup.BackupSettings;
import io.kodama.app.backup.BackupWriter;
import io.kodama.core.audit.Action;
import io.kodama.platform.config.Config;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.StartupException;
import java.io.PrintWriter;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Writes a full single-file backup, whether or not the server is running. */
@Command(
    name = "backup",
    description = {
      "Back up an embedded server's database, signing keys and files to one archive.",
      "The server can keep running. Use the restore command to restore the archive. Store it"
          + " securely, because it gives access to all data, or set backup.encryption.recipients."
    },
    sortOptions = false)
@Audited(Action.BACKUP_STARTED)
final class BackupCommand extends InstallationCommand {

  @Parameters(paramLabel = "FILE", description = "Archive to write, such as /backup/kodama.tar.gz.")
  private Path file = Path.of("");

  @Override
  int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
    try {
      installation.audit(Action.BACKUP_STARTED.on("").with("file", file.toAbsolutePath()));
    } catch (StoreUnavailableException e) {
      // A backup matters most when the database cannot write, for example on a full disk.
      printToStderr(
          "warning: failed to record the backup in the audit log: "
              + StartupException.rootMessage(e));
    }
    long bytes = BackupWriter.write(config, file);
    out.printf(
        "Wrote %s (%,d MB before compression%s). It does not include the configuration.%n",
        file,
        bytes / 1_000_000,
        config.get(BackupSettings.GROUP).isEncrypted() ? ", encrypted with age" : "");
    return 0;
  }
}
