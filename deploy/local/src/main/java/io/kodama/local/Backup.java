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
 * The backups of a PostgreSQL, or of several of which one is the primary, made and restored by
 * {@code deploy/postgres/backup} as in production. The process is the one that streams the log.
 */
public final class Backup extends Part {

  private static final Duration COPY = Duration.ofMinutes(10);

  private final List<PostgresServer> servers;

  /**
   * @param folder for the backups, and what the stream says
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
    if (!Files.exists(script)) { // a shell still reads the one that it runs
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

  /** Whether some of the log has come. */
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

  /** Whether the stream has on disk all that this server has written. */
  public boolean hasAllOf(PostgresServer primary) {
    String streamed =
        """
        SELECT count(*) FROM pg_stat_replication
        WHERE application_name = 'pg_receivewal' AND flush_lsn >= pg_current_wal_flush_lsn()""";
    return primary.sql(streamed, Programs.COMMAND_TIMEOUT).strip().equals("1");
  }

  /**
   * Takes a full copy and verifies it.
   *
   * @return what the script says of it
   */
  public String take() {
    return run("take");
  }

  /**
   * Copies what is new of the files that people send.
   *
   * @param folder where the servers keep them
   * @return what the script says of it
   */
  public String copyFiles(Path folder) {
    return run("files", folder.toString());
  }

  /** Brings all files that were copied to where the servers keep them. */
  public void restoreFiles(Path folder) {
    try {
      Files.createDirectories(folder);
    } catch (IOException e) {
      throw new LocalFailure("there can be no folder " + folder, e);
    }
    Programs.output(COPY, Map.of(), "cp", "-a", kept().resolve("files") + "/.", folder.toString());
  }

  /** Makes a data folder as the database was when the files were copied last. */
  String restore(Path data) {
    return run("restore", data.toString());
  }

  /**
   * Makes a data folder as the database was at a moment.
   *
   * @return what the script says of it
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
