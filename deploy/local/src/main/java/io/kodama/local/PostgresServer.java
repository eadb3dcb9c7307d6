package io.kodama.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL server on loopback with fsync enabled. Uses the version on the path, or else
 * Debian's newest.
 */
public final class PostgresServer extends Part {

  /** The role of the cluster's servers, which may only read and change rows. */
  static final String SERVERS = "kodama_servers";

  private static final Path VERSIONS = Path.of("/usr/lib/postgresql");
  private static final Duration ANSWER = Duration.ofSeconds(60);
  private static final Duration COPY = Duration.ofMinutes(10);
  private final int port;
  private final @Nullable PostgresGroup group;

  public PostgresServer(String name, Path folder, int port) {
    this(name, folder, port, null);
  }

  /** Creates a member of a replication group. */
  PostgresServer(String name, Path folder, int port, @Nullable PostgresGroup group) {
    super(name, "postgres", folder);
    this.port = port;
    this.group = group;
  }

  /** Returns a server on a free port. Does not start it. */
  public static PostgresServer temporary(Path folder) {
    return new PostgresServer("postgres", folder, Programs.freePort());
  }

  public int port() {
    return port;
  }

  public String jdbcUrl() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres";
  }

  Path data() {
    return folder().resolve("data");
  }

  /** Returns the libpq connection URI. */
  String uri() {
    return "postgresql://%s@127.0.0.1:%d/postgres?sslmode=disable".formatted(user(), port);
  }

  /** Returns the database owner, a superuser. */
  public String user() {
    return "kodama";
  }

  /** Creates the servers' role and grants its privileges. Idempotent. */
  void admitServers() {
    try {
      String password = Files.writeString(folder().resolve("password"), "kodama").toString();
      psql(
          startTimeout(),
          Map.of("KODAMA_DB_OWNER_PASSWORD_FILE", password, "KODAMA_DB_PASSWORD_FILE", password),
          "--set=owner=" + user(),
          "--set=servers=" + SERVERS,
          "--file=" + Programs.resource("postgres/roles.sql", folder()));
    } catch (IOException e) {
      throw new LocalFailure("the roles of " + name() + " cannot be written to " + folder(), e);
    }
  }

  @Override
  List<String> command() throws IOException {
    Path data = data();
    PostgresServer primary = group == null ? this : group.primary();
    if (primary != this) {
      follow(primary, data);
    } else if (!Files.exists(data)) {
      initialise(data);
    }
    List<String> command = new ArrayList<>(Programs.unprivileged());
    command.addAll(
        List.of(
            program("postgres"),
            "-D",
            data.toString(),
            "-c",
            "config_file=" + Programs.resource("postgres/postgresql.conf", folder()),
            "-c",
            "listen_addresses=127.0.0.1",
            "-c",
            "port=" + port,
            "-c",
            "unix_socket_directories="));
    if (group != null) {
      group.settings(this).forEach(setting -> command.addAll(List.of("-c", setting)));
    }
    return command;
  }

  /**
   * Makes this server a standby. The data of a former primary is discarded, because it may have
   * diverged from its successor.
   */
  private void follow(PostgresServer primary, Path data) throws IOException {
    if (Files.exists(data.resolve("standby.signal"))) {
      return;
    }
    primary.start();
    Programs.deleteAll(data);
    Path unfinished = unfinished();
    List<String> copy = new ArrayList<>(Programs.unprivileged());
    copy.addAll(
        List.of(
            program("pg_basebackup"),
            "--host=127.0.0.1",
            "--port=" + primary.port(),
            "--username=" + user(),
            "--pgdata=" + unfinished,
            "--checkpoint=fast",
            "--wal-method=stream"));
    Programs.output(COPY, environment(), copy.toArray(String[]::new));
    Files.createFile(unfinished.resolve("standby.signal"));
    Files.move(unfinished, data);
  }

  /** Returns a staging directory, so that the data directory exists only once it is complete. */
  private Path unfinished() {
    Path unfinished = folder().resolve("data.unfinished");
    Programs.deleteAll(unfinished);
    return unfinished;
  }

  /** Returns the WAL position that this standby has received, in bytes. */
  long received() {
    String position = "greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())";
    return Long.parseLong(sql("SELECT pg_wal_lsn_diff(" + position + ", '0/0')", ANSWER).strip());
  }

  private void initialise(Path data) throws IOException {
    Path unfinished = unfinished();
    List<String> initdb = new ArrayList<>(Programs.unprivileged());
    initdb.addAll(
        List.of(
            program("initdb"),
            "-D",
            unfinished.toString(),
            "-U",
            user(),
            "--auth=trust",
            "--encoding=UTF8",
            "--locale=C",
            "--data-checksums"));
    if (Programs.run(Duration.ofMinutes(1), initdb.toArray(String[]::new)) != 0) {
      throw new LocalFailure("PostgreSQL could not create its data folder " + data);
    }
    Files.move(unfinished, data);
  }

  /**
   * Runs SQL as the database owner and waits for it.
   *
   * @return the output: values only, one row per line
   * @throws LocalFailure if it fails or times out
   */
  public String sql(String statements, Duration timeout) {
    return psql(timeout, Map.of(), "--command=" + statements);
  }

  private String psql(Duration timeout, Map<String, String> environment, String... what) {
    List<String> command = new ArrayList<>();
    command.addAll(
        List.of(
            program("psql"),
            "--no-psqlrc",
            "--quiet",
            "--tuples-only",
            "--no-align",
            "--set=ON_ERROR_STOP=1",
            "--host=127.0.0.1",
            "--port=" + port,
            "--username=" + user(),
            "--dbname=postgres"));
    command.addAll(List.of(what));
    return Programs.output(timeout, environment, command.toArray(String[]::new));
  }

  /** Fast shutdown: open transactions are rolled back. */
  @Override
  String stopSignal() {
    return "INT";
  }

  /** The primary of a group is ready only when it accepts writes, not during recovery. */
  @Override
  public boolean ready() {
    return answers(Duration.ofSeconds(3))
        && (group == null || group.primary() != this || takesWrites());
  }

  private boolean takesWrites() {
    return sql("SELECT pg_is_in_recovery()", ANSWER).strip().equals("f");
  }

  /** Returns whether it accepts connections within the timeout, which is in whole seconds. */
  boolean answers(Duration timeout) {
    return accepts(port)
        && Programs.run(
                timeout.plus(Programs.COMMAND_TIMEOUT),
                program("pg_isready"),
                "-q",
                "--timeout=" + timeout.toSeconds(),
                "-h",
                "127.0.0.1",
                "-p",
                String.valueOf(port))
            == 0;
  }

  /** Returns a program from the server's directory, so that all versions match. */
  private static String program(String name) {
    return Programs.locate("postgres")
        .or(() -> Programs.newest(VERSIONS, "bin/postgres"))
        .map(server -> Programs.realFolder(server).resolve(name))
        .orElseThrow(
            () ->
                new LocalFailure(
                    "PostgreSQL is not installed; to install it, see: scripts/programs hint postgresql"))
        .toString();
  }
}
