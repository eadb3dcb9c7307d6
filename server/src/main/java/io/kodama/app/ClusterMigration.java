package io.kodama.app;

import io.kodama.core.api.CoreStores;
import io.kodama.feature.attachments.BlobMigrator;
import io.kodama.feature.attachments.BlobStores;
import io.kodama.feature.attachments.FileStore;
import io.kodama.platform.blob.s3.S3Settings;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.OutdatedSchemaException;
import io.kodama.platform.db.embedded.DatabaseTransfer;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Consumer;

/**
 * Migrates an embedded server's data to a cluster. Run it first while the server is in use, to
 * verify and time the migration, and again after the server has stopped.
 *
 * @param from the configuration of the embedded server, whose installation is open
 * @param to the configuration of the cluster, whose nodes must not be running yet
 * @param progress receives progress messages
 */
public record ClusterMigration(
    Installation installation, Config from, Config to, Consumer<String> progress) {

  /** Runs the migration. It can be repeated until users write in the cluster. */
  public void run() throws StartupException {
    if (from.composition() != Composition.EMBEDDED || to.composition() != Composition.CLUSTER) {
      throw new StartupException(
          "This command migrates an embedded server to a cluster. --to must be a configuration file"
              + " with composition: cluster.");
    }
    DbConfig target = to.db().orElseThrow();
    try (CoreStores stores = open(target)) {
      DatabaseTransfer move =
          new DatabaseTransfer(installation.stores().database(), stores.database());
      if (!move.ownsTarget()) {
        throw notOwner(target);
      }
      if (!move.canReplaceTarget()) {
        throw new StartupException(
            "Nothing was copied: the database %s already has user accounts, or has been written to since the last migration."
                .formatted(target.url()));
      }
      long startNanos = System.nanoTime();
      move.run(installation.database(), target, bytes -> {});
      progress.accept(
          "Copied %,d messages in %,d rooms in %d s."
              .formatted(
                  stores.rooms().totals().messages(),
                  stores.rooms().totals().activeRooms(),
                  Math.ceilDiv(System.nanoTime() - startNanos, 1_000_000_000L)));
      migrateFiles(stores);
    } catch (IOException e) {
      throw new StartupException(
          "The copy failed (%s). The source data is unchanged. Run the command again."
              .formatted(StartupException.rootMessage(e)),
          e);
    }
    copyKeys();
  }

  private static CoreStores open(DbConfig target) throws StartupException {
    try {
      return DatabaseStartup.open(target, Duration.ZERO, DatabaseStartup.NO_IDS);
    } catch (StartupException e) {
      throw e.getCause() instanceof OutdatedSchemaException ? notOwner(target) : e;
    }
  }

  private static StartupException notOwner(DbConfig target) {
    return new StartupException(
        "Nothing was copied: the database user %s does not own the cluster's schema. Run the command as the owner, for example with KODAMA_DB_USER=kodama_owner and KODAMA_DB_PASSWORD_FILE."
            .formatted(target.user()));
  }

  private void migrateFiles(CoreStores stores) throws StartupException, IOException {
    if (from.get(S3Settings.GROUP).isPresent() || new FileStore(stores.database()).count() == 0) {
      return; // the files are in S3, where the cluster can read them, or there are none
    }
    try (Lifecycle lifecycle = new Lifecycle()) {
      BlobStores.Backend storage =
          BlobStores.open(to, new Metrics(), InstantSource.system(), lifecycle)
              .orElseThrow(
                  () ->
                      new StartupException(
                          "The cluster has no file storage. Set files.s3.bucket or files.dir in its"
                              + " configuration."));
      BlobMigrator.Totals result =
          new BlobMigrator(
                  BlobStores.openFolder(from.filesDir().orElseThrow()),
                  storage.files(),
                  new FileStore(stores.database()))
              .migrate(
                  false,
                  totals ->
                      progress.accept(
                          "%,d files, %,d new".formatted(totals.examined(), totals.copied())));
      if (result.lost() + result.damaged() > 0) {
        progress.accept(
            "%,d files are missing or corrupt. See the log for details."
                .formatted(result.lost() + result.damaged()));
      }
    }
  }

  /** Copies the signing keys, so that sessions remain valid. */
  private void copyKeys() throws StartupException {
    Path sourceFile = from.auth().keyFile();
    Path targetFile = to.auth().keyFile();
    try {
      if (!Files.exists(targetFile)) {
        Files.createDirectories(targetFile.toAbsolutePath().resolveSibling(""));
        Files.copy(sourceFile, targetFile);
      } else if (Files.mismatch(sourceFile, targetFile) >= 0) {
        progress.accept(
            "%s contains different signing keys. Replace it with %s, or all users will have to sign in again."
                .formatted(targetFile, sourceFile));
      }
    } catch (IOException e) {
      throw new StartupException(
          "Failed to copy the signing keys to %s (%s)."
              .formatted(targetFile, StartupException.rootMessage(e)),
          e);
    }
  }
}
