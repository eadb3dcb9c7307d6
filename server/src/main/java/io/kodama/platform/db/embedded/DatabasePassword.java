package io.kodama.platform.db.embedded;

import io.kodama.platform.db.Sql;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates, verifies and resets the password of an embedded database. Not thread-safe; blocks. */
record DatabasePassword(PostgresDirectory folder) {

  private static final Logger LOG = LoggerFactory.getLogger(DatabasePassword.class);
  private static final Sql SET_PASSWORD = Sql.of("set_password");
  private static final String INVALID_PASSWORD = "28P01";

  /** Generates the password of a database that does not exist yet. */
  void create() throws IOException {
    write(generate());
  }

  /**
   * Sets a new password if the file is missing or empty. The database must be stopped. The file is
   * written last, so the next start repeats an interrupted reset.
   */
  void resetIfLost(Path bin, List<String> commandPrefix) throws IOException {
    if (!folder.password().isEmpty()) {
      return;
    }
    String password = generate();
    List<String> command = new ArrayList<>(commandPrefix);
    command.addAll(
        List.of(
            bin.resolve("postgres").toString(),
            "--single",
            "-D",
            folder.data().toString(),
            "--exit_on_error=on",
            "--log_min_error_statement=panic",
            "postgres"));
    PostgresLog log = PostgresLog.of(folder.path().resolve("postgres.log"));
    Process postgres =
        new ProcessBuilder(command)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.appendTo(log.file().toFile()))
            .start();
    try (Writer input = postgres.outputWriter()) {
      input.write(SET_PASSWORD.text().formatted(password) + "\n");
    }
    if (postgres.onExit().join().exitValue() != 0) {
      throw new IOException(
          "%s is missing or empty, and setting a new password failed: %s"
              .formatted(folder.passwordFile(), log.failureReason()));
    }
    write(password);
    LOG.warn("Set a new database password, because {} was missing or empty", folder.passwordFile());
  }

  /** Connects once, so that a damaged file is not reported as an unreachable database. */
  static void verify(RunningPostgres running, Path file) throws IOException {
    try {
      DriverManager.getConnection(running.jdbcUrl(), running.user(), running.password()).close();
    } catch (SQLException e) {
      throw INVALID_PASSWORD.equals(e.getSQLState())
          ? new UnusableDataDirectoryException(
              "The database rejects the password in %s. Delete the file and restart the server, which then sets a new password."
                  .formatted(file))
          : new IOException(e.getMessage(), e);
    }
  }

  private static String generate() {
    byte[] random = new byte[24];
    new SecureRandom().nextBytes(random);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(random);
  }

  private void write(String password) throws IOException {
    Path temporary = folder.path().resolve("password-new");
    Files.deleteIfExists(temporary);
    Files.createFile(
        temporary, PosixFilePermissions.asFileAttribute(PostgresDirectory.FILE_PERMISSIONS));
    Files.writeString(temporary, password, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
    Files.move(temporary, folder.passwordFile(), StandardCopyOption.ATOMIC_MOVE);
    folder.restoreLogOwnership();
  }
}
