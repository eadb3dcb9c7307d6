package io.kodama.platform.db.embedded;

import io.kodama.platform.runtime.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Distinguishes a new data directory from one that has lost its database. No single missing file
 * makes a directory count as new. Only reads; blocks.
 */
public final class DatabasePresence {

  /** Entries next to the database that are created only after it is complete. */
  private static final String SIGNS_OF_USE = "{initialised,home,postgres.log*,old-*,next}";

  /** PostgreSQL numbers the files of everything that is created after initdb from here. */
  private static final long FIRST_USER_OID = 16_384;

  private final Path postgres;
  private final Path data;

  /**
   * @param postgres the directory {@code postgres} of a data directory; need not exist
   */
  public DatabasePresence(Path postgres) {
    this.postgres = postgres;
    this.data = postgres.resolve("data");
  }

  /** Returns whether there is a database that may have been used, even a damaged one. */
  public boolean exists() throws IOException {
    if (!hasFiles()) {
      return PostgresMajorUpgrade.hasCompleteCopy(postgres);
    }
    return !FileTree.list(postgres, SIGNS_OF_USE).isEmpty()
        || !FileTree.list(data, "{postmaster.opts,backup_label*}").isEmpty()
        || hasTables();
  }

  /** Returns false only if the database directory is missing or known to be empty. */
  boolean hasFiles() throws IOException {
    return !Files.notExists(data)
        && (!Files.isReadable(data) || !FileTree.list(data, "*").isEmpty());
  }

  private boolean hasTables() throws IOException {
    for (Path database : FileTree.list(data.resolve("base"), "*")) {
      for (Path file : FileTree.list(database, "*")) {
        String name = file.getFileName().toString();
        if (name.matches("\\d{5,10}") && Long.parseLong(name) >= FIRST_USER_OID) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Checks that the database either exists or never did. An empty replacement would make the next
   * visitor the administrator.
   *
   * @param otherSigns files outside this directory that show that a database existed
   * @throws UnusableDataDirectoryException if the database is lost
   */
  public void requireNotLost(List<Path> otherSigns) throws IOException {
    List<Path> signs = new ArrayList<>(otherSigns);
    if (Files.isSymbolicLink(data) || !FileTree.list(postgres, SIGNS_OF_USE).isEmpty()) {
      signs.addFirst(postgres);
    }
    if (!signs.isEmpty() && !exists()) {
      throw new UnusableDataDirectoryException(
          "The database %s is missing or empty, but a server has left other data: %s. Mount or copy the database back, or restore a backup with 'kodama restore FILE --data NEW_DIR'. To start a new, empty server instead, move the listed paths away."
              .formatted(
                  data, signs.stream().map(Path::toString).collect(Collectors.joining(", "))));
    }
  }
}
