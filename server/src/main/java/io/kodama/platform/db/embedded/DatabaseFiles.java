package io.kodama.platform.db.embedded;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the files that PostgreSQL needs to start, and recreates those that contain no data. */
record DatabaseFiles(Path data) {

  private static final Logger LOG = LoggerFactory.getLogger(DatabaseFiles.class);

  /** Required directories that may be empty. Archives and object stores drop such directories. */
  private static final List<String> REQUIRED_DIRECTORIES =
      List.of(
          "pg_commit_ts",
          "pg_dynshmem",
          "pg_logical/mappings",
          "pg_logical/snapshots",
          "pg_notify",
          "pg_replslot",
          "pg_serial",
          "pg_snapshots",
          "pg_stat",
          "pg_stat_tmp",
          "pg_tblspc",
          "pg_twophase",
          "pg_wal/archive_status",
          "pg_wal/summaries");

  /** Identical files: the instance's, then those of the databases postgres and template1. */
  private static final List<String> VERSION_FILES =
      List.of("PG_VERSION", "base/5/PG_VERSION", "base/1/PG_VERSION");

  private static final String RESTORE =
      "restore a backup with 'kodama restore FILE --data NEW_DIR'";

  /**
   * Returns the major version of the data.
   *
   * @throws UnusableDataDirectoryException if the control file or a version file is damaged
   */
  String requireVersion() throws IOException {
    Path control = data.resolve("global/pg_control");
    if (Files.notExists(control) || Files.size(control) == 0) {
      throw new UnusableDataDirectoryException(
          "%s is missing or empty. If the data directory is a copy, copy it again. Otherwise, %s."
              .formatted(control, RESTORE));
    }
    List<Path> intact = new ArrayList<>();
    List<Path> damaged = new ArrayList<>();
    for (String name : VERSION_FILES) {
      Path file = data.resolve(name);
      (read(file).matches("[1-9]\\d") ? intact : damaged).add(file);
    }
    if (damaged.isEmpty()) {
      return read(intact.getFirst());
    }
    throw new UnusableDataDirectoryException(
        "%s is missing or damaged. If the data directory is a copy, copy it again. Otherwise, %s"
            .formatted(
                damaged.getFirst(),
                intact.isEmpty()
                    ? RESTORE + "."
                    : "run: cp -p '%s' '%s'".formatted(intact.getFirst(), damaged.getFirst())));
  }

  /** Recreates empty directories and configuration files. */
  void recreateMissing() throws IOException {
    for (String name : REQUIRED_DIRECTORIES) {
      Files.createDirectories(
          data.resolve(name),
          PosixFilePermissions.asFileAttribute(PostgresDirectory.DIRECTORY_PERMISSIONS));
    }
    Path settings = data.resolve("postgresql.conf");
    if (Files.notExists(settings)) {
      Files.createFile(settings); // the required settings are command-line arguments
      LOG.warn("Recreated the missing file {}", settings);
    }
    Path access = data.resolve("pg_hba.conf");
    if (read(access).lines().allMatch(line -> line.isBlank() || line.startsWith("#"))) {
      Files.writeString(access, "host all all 127.0.0.1/32 scram-sha-256\n");
      LOG.warn("Recreated {}, which was missing or had no rules", access);
    }
  }

  /** Returns a file's trimmed text, which is empty if the file is missing. Accepts any bytes. */
  static String read(Path file) throws IOException {
    return Files.notExists(file)
        ? ""
        : new String(Files.readAllBytes(file), StandardCharsets.UTF_8).trim();
  }
}
