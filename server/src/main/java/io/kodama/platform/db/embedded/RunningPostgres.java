package io.kodama.platform.db.embedded;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The connection details of a running embedded PostgreSQL. */
public record RunningPostgres(String jdbcUrl, String user, String password) {

  static final String USER = "kodama";

  /**
   * Returns the details for a data directory, or empty if its database is not accepting
   * connections.
   */
  public static Optional<RunningPostgres> find(Path dataFolder) throws IOException {
    Path folder = dataFolder.resolve("postgres");
    List<String> lines =
        OrphanedPostgres.readLines(folder.resolve("data").resolve("postmaster.pid"));
    if (!PostgresProcess.isReady(lines)) {
      return Optional.empty();
    }
    int port = Integer.parseInt(PostgresProcess.port(lines));
    Path file = folder.resolve("password");
    String password = DatabaseFiles.read(file);
    if (password.isEmpty()) {
      throw new UnusableDataDirectoryException(
          file + " is missing or empty. Restart the server, which then sets a new password.");
    }
    RunningPostgres running = onPort(port, password);
    try {
      DatabasePassword.verify(running, file);
      return Optional.of(running);
    } catch (UnusableDataDirectoryException e) {
      throw e;
    } catch (IOException e) {
      return Optional.empty(); // the PID file is stale, or the database is stopping
    }
  }

  static RunningPostgres onPort(int port, String password) {
    return new RunningPostgres("jdbc:postgresql://127.0.0.1:" + port + "/postgres", USER, password);
  }

  /** Omits the password. */
  @Override
  public String toString() {
    return "RunningPostgres[" + jdbcUrl + "]";
  }
}
