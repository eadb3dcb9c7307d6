package io.kodama.app;

import io.kodama.feature.attachments.FileStore;
import io.kodama.feature.attachments.FileVaults;
import io.kodama.feature.attachments.Mover;
import io.kodama.feature.attachments.Mover.Tally;
import io.kodama.platform.blob.FileVault;
import io.kodama.platform.blob.s3.RefusedException;
import io.kodama.platform.blob.s3.S3Vault;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartFailure;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.time.InstantSource;
import java.util.function.Consumer;

/**
 * Migrates an installation's files between the local folder and S3, whether or not its servers are
 * running.
 */
public final class FileMove {

  private FileMove() {}

  /**
   * Runs the migration.
   *
   * @param toStore true to migrate from the folder to S3, false for the reverse
   * @param removes whether to delete files from the source
   * @param progress receives progress messages
   * @return whether every file is at the destination
   */
  public static boolean run(
      Installation installation,
      Config config,
      boolean toStore,
      boolean removes,
      Consumer<String> progress)
      throws StartFailure {
    if (config.s3().isEmpty() || config.filesDir().isEmpty()) {
      throw new StartFailure(
          "files move between files.dir and files.s3.bucket: set both, here and at the servers");
    }
    if (config.s3().get().isFirst() != toStore) {
      throw new StartFailure(
          "new files still go to the other place: set files.place to %s here and at the servers first"
              .formatted(toStore ? "s3" : "folder"));
    }
    try (Lifecycle lifecycle = new Lifecycle()) {
      FileVault folder = FileVaults.folder(config.filesDir().get());
      S3Vault store =
          FileVaults.store(config.s3().get(), new Metrics(), InstantSource.system(), lifecycle);
      store.prepare();
      long all = new FileStore(installation.stores().database()).count();
      Mover mover =
          new Mover(
              toStore ? folder : store,
              toStore ? store : folder,
              new FileStore(installation.stores().database()));
      Tally end = mover.move(removes, tally -> progress.accept(line(tally, all)));
      progress.accept(summary(end));
      return end.lost() + end.damaged() == 0;
    } catch (RefusedException e) {
      throw FileVaults.refused(config.s3().get(), e);
    } catch (IOException e) {
      throw new StartFailure(
          "files cannot be moved now (%s); what is moved stays: try again"
              .formatted(StartFailure.root(e)),
          e);
    }
  }

  private static String line(Tally tally, long all) {
    return "%d of %d files, %d copied, %d left"
        .formatted(tally.seen(), all, tally.copied(), Math.max(0, all - tally.seen()));
  }

  private static String summary(Tally end) {
    StringBuilder text =
        new StringBuilder(
            "%d files: %d copied now, %d removed from where they were"
                .formatted(end.seen(), end.copied(), end.removed()));
    if (end.waiting() > 0) {
      text.append(
          ". %d are at both places: remove them from the old one with --remove"
              .formatted(end.waiting()));
    }
    if (end.lost() > 0) {
      text.append(". %d are at neither place".formatted(end.lost()));
    }
    if (end.damaged() > 0) {
      text.append(
          ". %d have other bytes than were sent, and stay; the log names them"
              .formatted(end.damaged()));
    }
    return text.append('.').toString();
  }
}
