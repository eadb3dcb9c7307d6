package io.kodama.app;

import io.kodama.feature.attachments.BlobMigrator;
import io.kodama.feature.attachments.BlobMigrator.Totals;
import io.kodama.feature.attachments.BlobStores;
import io.kodama.feature.attachments.FileStore;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.blob.s3.S3BlobStore;
import io.kodama.platform.blob.s3.S3RejectedException;
import io.kodama.platform.blob.s3.S3Settings;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.time.InstantSource;
import java.util.function.Consumer;

/**
 * Migrates an installation's files between the local folder and S3, whether or not its servers are
 * running.
 */
public final class FileMigration {

  private FileMigration() {}

  /**
   * Runs the migration.
   *
   * @param toS3 true to migrate from the folder to S3, false for the reverse
   * @param deleteSource whether to delete files from the source
   * @param progress receives progress messages
   * @return whether every file is at the destination
   */
  public static boolean run(
      Installation installation,
      Config config,
      boolean toS3,
      boolean deleteSource,
      Consumer<String> progress)
      throws StartupException {
    if (config.get(S3Settings.GROUP).isEmpty() || config.filesDir().isEmpty()) {
      throw new StartupException(
          "Moving files requires both files.dir and files.s3.bucket. Set both for this command and"
              + " on all servers.");
    }
    if (config.get(S3Settings.GROUP).get().isPrimary() != toS3) {
      throw new StartupException(
          "New files are still written to the old storage. First set files.place to %s for this command and on all servers."
              .formatted(toS3 ? "s3" : "folder"));
    }
    try (Lifecycle lifecycle = new Lifecycle()) {
      BlobStore folder = BlobStores.openFolder(config.filesDir().get());
      S3BlobStore store =
          BlobStores.openS3(
              config.get(S3Settings.GROUP).get(), new Metrics(), InstantSource.system(), lifecycle);
      store.ensureBucket();
      long total = new FileStore(installation.stores().database()).count();
      BlobMigrator migrator =
          new BlobMigrator(
              toS3 ? folder : store,
              toS3 ? store : folder,
              new FileStore(installation.stores().database()));
      Totals result =
          migrator.migrate(deleteSource, totals -> progress.accept(progressLine(totals, total)));
      progress.accept(summary(result));
      return result.lost() + result.damaged() == 0;
    } catch (S3RejectedException e) {
      throw BlobStores.rejected(config.get(S3Settings.GROUP).get(), e);
    } catch (IOException e) {
      throw new StartupException(
          "Failed to move files (%s). Run the command again to continue where it stopped."
              .formatted(StartupException.rootMessage(e)),
          e);
    }
  }

  private static String progressLine(Totals totals, long total) {
    return "%d of %d files, %d copied, %d left"
        .formatted(
            totals.examined(), total, totals.copied(), Math.max(0, total - totals.examined()));
  }

  private static String summary(Totals result) {
    StringBuilder text =
        new StringBuilder(
            "%d files: %d copied, %d removed from the source"
                .formatted(result.examined(), result.copied(), result.removed()));
    if (result.inBothStores() > 0) {
      text.append(
          ". %d exist in both locations; use --remove to delete them from the source"
              .formatted(result.inBothStores()));
    }
    if (result.lost() > 0) {
      text.append(". %d are missing from both locations".formatted(result.lost()));
    }
    if (result.damaged() > 0) {
      text.append(
          ". %d are corrupt and were not moved; see the log for details"
              .formatted(result.damaged()));
    }
    return text.append('.').toString();
  }
}
