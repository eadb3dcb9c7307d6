package io.kodama.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Backs up and restores a PostgreSQL server or group with {@code deploy/postgres/backup}, as in
 * production. The managed process streams the WAL.
 */
public final class Backup extends Part {

  private static final Duration COPY = Duration.ofMinutes(10);

  private final List<PostgresServer> servers;

  /**
   * @param folder the directory for the backups and the stream's log
   */
  public Backup(Path folder, List<PostgresServer> servers) {
    super("backup", "backup", folder);
    this.servers = List.copyOf(servers);
  }

  @Override
  List<String> command() throws IOException {
    return script("stream");
  }

  private List<String> script(String command, String... more) throws IOException {
    Path script = folder().resolve("backup");
    if (!Files.exists(script)) { // do not overwrite it: a running shell still reads the script
      Files.createDirectories(folder());
      Programs.resource("postgres/backup", folder());
    }
    List<String> words =
        new ArrayList<>(List.of("bash", script.toString(), command, kept().toString()));
    words.addAll(List.of(more));
    return words;
  }

  private Path kept() {
    return folder().resolve("kept");
  }

  @Override
  Map<String, String> environment() {
    return Map.of(
        "PGHOST",
        servers.stream().map(server -> "127.0.0.1").collect(Collectors.joining(",")),
        "PGPORT",
        servers.stream()
            .map(server -> String.valueOf(server.port()))
            .collect(Collectors.joining(",")),
        "PGUSER",
        servers.getFirst().user(),
        "PGDATABASE",
        "postgres",
        "PGTARGETSESSIONATTRS",
        "read-write");
  }

  /** Returns whether any WAL has been received. */
  @Override
  public boolean ready() {
    if (!Files.isDirectory(kept().resolve("wal"))) {
      return false;
    }
    try (Stream<Path> pieces = Files.list(kept().resolve("wal"))) {
      return pieces.findAny().isPresent();
    } catch (IOException e) {
      throw new LocalFailure("the backups cannot be read: " + kept(), e);
    }
  }

  /** Returns whether the stream has flushed all WAL that this server has written. */
  public boolean hasAllOf(PostgresServer primary) {
    String streamed =
        """
        SELECT count(*) FROM pg_stat_replication
        WHERE application_name = 'pg_receivewal' AND flush_lsn >= pg_current_wal_flush_lsn()""";
    return primary.sql(streamed, Programs.COMMAND_TIMEOUT).strip().equals("1");
  }

  /**
   * Takes and verifies a base backup.
   *
   * @return the script's output
   */
  public String take() {
    return run("take");
  }

  /**
   * Copies new uploaded files to the backup.
   *
   * @param folder the servers' file directory
   * @return the script's output
   */
  public String copyFiles(Path folder) {
    return run("files", folder.toString());
  }

  /** Restores all backed-up files to the servers' file directory. */
  public void restoreFiles(Path folder) {
    try {
      Files.createDirectories(folder);
    } catch (IOException e) {
      throw new LocalFailure("there can be no folder " + folder, e);
    }
    Programs.output(COPY, Map.of(), "cp", "-a", kept().resolve("files") + "/.", folder.toString());
  }

  /** Restores a data directory to the time of the last file backup. */
  String restore(Path data) {
    return run("restore", data.toString());
  }

  /**
   * Restores a data directory to a point in time.
   *
   * @return the script's output
   */
  String restore(Path data, String moment) {
    return run("restore", data.toString(), moment);
  }

  private String run(String command, String... more) {
    try {
      return Programs.output(COPY, environment(), script(command, more).toArray(String[]::new))
          .strip();
    } catch (IOException e) {
      throw new LocalFailure("the backup script cannot be written to " + folder(), e);
    }
  }
}
