package io.kodama.platform.db.embedded;

import io.kodama.platform.runtime.FileTree;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares the database for a start: checks and upgrades an existing one, or creates the first one.
 * It never deletes {@code data}. The caller must hold the directory's lock.
 */
record DatabaseSetup(PostgresDirectory folder, List<String> commandPrefix) {

  private static final Logger LOG = LoggerFactory.getLogger(DatabaseSetup.class);

  /** Returns the directory of the binaries with which to start the database. */
  Path run() throws IOException {
    DataDirectoryCopyDetector copyDetector = new DataDirectoryCopyDetector(folder);
    copyDetector.warnIfUnsafeCopy();
    OrphanedPostgres.terminate(folder.data());
    DatabasePresence presence = new DatabasePresence(folder.path());
    presence.requireNotLost(List.of());
    boolean exists = presence.exists();
    // Before anything else can fail, because the administrator may try an older release next.
    if (exists && Files.notExists(folder.initializedMarker())) {
      Files.createFile(folder.initializedMarker());
      LOG.warn(
          "Recreated the missing file {}; using the existing database", folder.initializedMarker());
    }
    Path bin = PostgresBinaries.unpack(folder.path());
    folder.repair(bin);
    if (exists) {
      open(bin, presence);
    } else {
      create(bin, presence);
    }
    copyDetector.markAsOriginal();
    PostgresBinaries.deleteOthers(folder.path(), bin);
    return bin;
  }

  private void open(Path bin, DatabasePresence presence) throws IOException {
    PostgresMajorUpgrade upgrade = new PostgresMajorUpgrade(folder, bin, commandPrefix);
    if (!presence.hasFiles()) {
      upgrade.switchToNewData();
    }
    folder.repairDataPermissions();
    DatabaseFiles files = new DatabaseFiles(folder.data());
    String version = files.requireVersion();
    files.recreateMissing();
    folder.restoreOwnership();
    upgrade.run(version);
    new DatabasePassword(folder).resetIfLost(bin, commandPrefix);
  }

  /** Initializes under another name, so that {@code data} exists only once it is complete. */
  private void create(Path bin, DatabasePresence presence) throws IOException {
    if (presence.hasFiles()) {
      // Releases up to 0.3.0 initialized in place.
      Path kept = Files.createTempDirectory(folder.path(), "unused-");
      Files.move(folder.data(), kept.resolve("data"));
      LOG.warn("Moved the files of an interrupted first start to {}; you can delete them", kept);
    }
    LOG.info("Creating a new database in {}", folder.data());
    Path staging = folder.path().resolve("data.unfinished");
    OrphanedPostgres.terminate(staging);
    FileTree.delete(staging);
    new DatabasePassword(folder).create();
    Initdb.run(bin, commandPrefix, staging, folder.passwordFile());
    Files.move(staging, folder.data(), StandardCopyOption.ATOMIC_MOVE);
    try (FileChannel directory = FileChannel.open(folder.path())) {
      directory.force(true);
    }
    Files.createFile(folder.initializedMarker());
  }
}
