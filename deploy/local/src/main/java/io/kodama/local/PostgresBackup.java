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
public final class PostgresBackup extends ClusterComponent {

  private static final Duration COPY_TIMEOUT = Duration.ofMinutes(10);

  private final List<PostgresServer> servers;

  /**
   * @param folder the directory for the backups and the stream's log
   */
  public PostgresBackup(Path folder, List<PostgresServer> servers) {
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
      SystemPrograms.extractResource("postgres/backup", folder());
    }
    List<String> arguments =
        new ArrayList<>(List.of("bash", script.toString(), command, backupDirectory().toString()));
    arguments.addAll(List.of(more));
    return arguments;
  }

  private Path backupDirectory() {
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
  public boolean isReady() {
    if (!Files.isDirectory(backupDirectory().resolve("wal"))) {
      return false;
    }
    try (Stream<Path> segments = Files.list(backupDirectory().resolve("wal"))) {
      return segments.findAny().isPresent();
    } catch (IOException e) {
      throw new LocalClusterException("Failed to read the backups in " + backupDirectory(), e);
    }
  }

  /** Returns whether the stream has flushed all WAL that this server has written. */
  public boolean isCaughtUpWith(PostgresServer primary) {
    String streamed =
        """
        SELECT count(*) FROM pg_stat_replication
        WHERE application_name = 'pg_receivewal' AND flush_lsn >= pg_current_wal_flush_lsn()\
        """;
    return primary.sql(streamed, SystemPrograms.COMMAND_TIMEOUT).strip().equals("1");
  }

  /**
   * Takes and verifies a base backup.
   *
   * @return the script's output
   */
  public String takeBaseBackup() {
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
      throw new LocalClusterException("Failed to create the directory " + folder, e);
    }
    SystemPrograms.output(
        COPY_TIMEOUT,
        Map.of(),
        "cp",
        "-a",
        backupDirectory().resolve("files") + "/.",
        folder.toString());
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
  String restore(Path data, String targetTime) {
    return run("restore", data.toString(), targetTime);
  }

  private String run(String command, String... more) {
    try {
      return SystemPrograms.output(
              COPY_TIMEOUT, environment(), script(command, more).toArray(String[]::new))
          .strip();
    } catch (IOException e) {
      throw new LocalClusterException("Failed to write the backup script to " + folder(), e);
    }
  }
}
