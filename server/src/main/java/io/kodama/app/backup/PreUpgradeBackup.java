package io.kodama.app.backup;

import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.FileTree;
import io.kodama.platform.runtime.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backs up the database before a new release migrates its schema. The previous release cannot read
 * the new schema, so this copy is the way to roll back. Uploaded files are not copied, because both
 * releases can use them.
 */
public final class PreUpgradeBackup {

  private static final Logger LOG = LoggerFactory.getLogger(PreUpgradeBackup.class);

  private PreUpgradeBackup() {}

  /**
   * Writes the backup.
   *
   * @param config the configuration of an installation whose database is running
   * @param schema the current schema version
   * @throws StartupException if there is not enough space, in which case the schema must not be
   *     migrated
   */
  public static void write(Config config, String schema) throws StartupException {
    BackupConfig settings = config.get(BackupSettings.GROUP);
    if (!settings.beforeUpgrade()) {
      return;
    }
    Path folder = config.dataDir().resolve("before-upgrade");
    try {
      long needed = FileTree.size(config.dataDir().resolve("postgres").resolve("data"));
      Files.createDirectories(folder);
      long free = Files.getFileStore(folder).getUsableSpace();
      if (free < needed) {
        throw new StartupException(
            "This release migrates the database, and the previous release cannot read it afterward. There is not enough space for a pre-upgrade copy in %s (%,d MB free, %,d needed). Free up space, or make a backup and set backup.before-upgrade to false."
                .formatted(folder, free / 1_000_000, needed / 1_000_000));
      }
      List<Path> earlier =
          FileTree.list(
              folder,
              "{kodama-schema-*.tar.gz,kodama-schema-*.tar.gz.age,.kodama-schema-*.unfinished}");
      Path file =
          folder.resolve(
              "kodama-schema-" + schema + ".tar.gz" + BackupNames.suffix(settings.isEncrypted()));
      LOG.info("Copying the database to {} before migrating it: {} MB", file, needed / 1_000_000);
      BackupWriter.write(config, file, AgeRecipients.of(settings), _ -> {});
      for (Path old : earlier) {
        if (!old.equals(file) && schemaOf(old) <= schemaOf(file)) {
          Files.deleteIfExists(old);
        }
      }
    } catch (IOException e) {
      throw new StartupException(
          "Failed to copy the database to %s before migrating it (%s)."
              .formatted(folder, StartupException.rootMessage(e)),
          e);
    }
  }

  /** A copy with a newer schema is from before a restore, and has data that this one lacks. */
  private static int schemaOf(Path copy) {
    Matcher number = Pattern.compile("\\d{1,9}").matcher(copy.getFileName().toString());
    return number.find() ? Integer.parseInt(number.group()) : Integer.MAX_VALUE;
  }
}
