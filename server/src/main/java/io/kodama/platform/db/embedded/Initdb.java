package io.kodama.platform.db.embedded;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Creates a PostgreSQL data directory by running {@code initdb}. */
final class Initdb {

  private Initdb() {}

  /** Returns the argument that identifies a process that initializes this directory. */
  static String dataArgument(Path data) {
    return "--pgdata=" + data;
  }

  /**
   * Runs {@code initdb}.
   *
   * @param bin the directory of the PostgreSQL binaries
   * @param commandPrefix the command prefix; see {@link PrivilegeDrop}
   * @param data a missing or empty directory; the log is written next to it
   * @param passwordFile the password file
   */
  static void run(Path bin, List<String> commandPrefix, Path data, Path passwordFile)
      throws IOException {
    List<String> command = new ArrayList<>(commandPrefix);
    command.addAll(
        List.of(
            bin.resolve("initdb").toString(),
            dataArgument(data),
            "--username=" + RunningPostgres.USER,
            "--pwfile=" + passwordFile,
            "--auth=scram-sha-256",
            "--encoding=UTF8",
            "--locale=C",
            "--data-checksums"));
    PostgresLog log = new PostgresLog(data.resolveSibling("initdb.log"), 0);
    Process initdb =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(log.file().toFile())
            .start();
    try {
      if (initdb.waitFor() != 0) {
        throw new IOException("initdb failed to create the data directory: " + log.failureReason());
      }
    } catch (InterruptedException e) {
      initdb.destroy();
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while creating the data directory", e);
    }
  }
}
