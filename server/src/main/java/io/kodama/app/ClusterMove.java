package io.kodama.app;

import io.kodama.core.api.CoreStores;
import io.kodama.feature.attachments.FileStore;
import io.kodama.feature.attachments.FileVaults;
import io.kodama.feature.attachments.Mover;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.OutdatedSchemaException;
import io.kodama.platform.db.embedded.DatabaseMove;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartFailure;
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
 */
public final class ClusterMove {

  private final Installation installation;
  private final Config from;
  private final Config to;
  private final Consumer<String> progress;

  /**
   * @param from the configuration of the embedded server, whose installation is open
   * @param to the configuration of the cluster, whose nodes must not be running yet
   * @param progress receives progress messages
   */
  public ClusterMove(Installation installation, Config from, Config to, Consumer<String> progress) {
    this.installation = installation;
    this.from = from;
    this.to = to;
    this.progress = progress;
  }

  /** Runs the migration. It can be repeated until users write in the cluster. */
  public void run() throws StartFailure {
    if (from.composition() != Composition.EMBEDDED || to.composition() != Composition.CLUSTER) {
      throw new StartFailure(
          "this takes a server by itself to a cluster: --to names a file with composition: cluster");
    }
    DbConfig target = to.db().orElseThrow();
    try (CoreStores stores = open(target)) {
      DatabaseMove move = new DatabaseMove(installation.stores().database(), stores.database());
      if (!move.ownsTarget()) {
        throw notOwner(target);
      }
      if (!move.isWelcome()) {
        throw new StartFailure(
            "people have an account in the database of %s already, or write there since the last move: it is left as it is"
                .formatted(target.url()));
      }
      long began = System.nanoTime();
      move.run(installation.database(), target, bytes -> {});
      progress.accept(
          "%,d messages in %,d rooms are copied, in %d s."
              .formatted(
                  stores.rooms().totals().messages(),
                  stores.rooms().totals().activeRooms(),
                  Math.ceilDiv(System.nanoTime() - began, 1_000_000_000L)));
      moveFiles(stores);
    } catch (IOException e) {
      throw new StartFailure(
          "not all of it could be copied (%s); nothing is lost, try again"
              .formatted(StartFailure.root(e)),
          e);
    }
    copyKeys();
  }

  private static CoreStores open(DbConfig target) throws StartFailure {
    try {
      return DatabaseStartup.open(target, Duration.ZERO, DatabaseStartup.NO_IDS);
    } catch (StartFailure e) {
      throw e.getCause() instanceof OutdatedSchemaException ? notOwner(target) : e;
    }
  }

  private static StartFailure notOwner(DbConfig target) {
    return new StartFailure(
        "nothing was copied: the database user %s does not own the cluster's schema. Run the command as the owner, for example with KODAMA_DB_USER=kodama_owner and KODAMA_DB_PASSWORD_FILE"
            .formatted(target.user()));
  }

  private void moveFiles(CoreStores stores) throws StartFailure, IOException {
    if (from.s3().isPresent() || new FileStore(stores.database()).count() == 0) {
      return; // the files are in S3, where the cluster can read them, or there are none
    }
    try (Lifecycle lifecycle = new Lifecycle()) {
      FileVaults.Place place =
          FileVaults.open(to, new Metrics(), InstantSource.system(), lifecycle)
              .orElseThrow(
                  () ->
                      new StartFailure(
                          "the cluster has no place for files: set files.s3 or files.dir there"));
      Mover.Tally end =
          new Mover(
                  FileVaults.folder(from.filesDir().orElseThrow()),
                  place.files(),
                  new FileStore(stores.database()))
              .move(
                  false,
                  tally ->
                      progress.accept(
                          "%,d files, %,d new".formatted(tally.seen(), tally.copied())));
      if (end.lost() + end.damaged() > 0) {
        progress.accept(
            "%,d files are missing or have other bytes than were sent; the log names them"
                .formatted(end.lost() + end.damaged()));
      }
    }
  }

  /** Copies the signing keys, so that sessions remain valid. */
  private void copyKeys() throws StartFailure {
    Path ours = from.auth().keyFile();
    Path theirs = to.auth().keyFile();
    try {
      if (!Files.exists(theirs)) {
        Files.createDirectories(theirs.toAbsolutePath().resolveSibling(""));
        Files.copy(ours, theirs);
      } else if (Files.mismatch(ours, theirs) >= 0) {
        progress.accept(
            "%s has other keys: put %s in its place, or everybody has to sign in again."
                .formatted(theirs, ours));
      }
    } catch (IOException e) {
      throw new StartFailure(
          "the signing keys could not be copied to %s (%s)".formatted(theirs, StartFailure.root(e)),
          e);
    }
  }
}
