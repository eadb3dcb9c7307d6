package io.kodama.platform.db;

import io.kodama.platform.config.DbConfig;
import io.kodama.platform.preflight.Requirement;
import io.kodama.platform.preflight.UnmetRequirement;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.postgresql.PGConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks an external PostgreSQL against Kodama's requirements. Only reads; blocks. */
public final class DatabasePreflight {

  private static final Logger LOG = LoggerFactory.getLogger(DatabasePreflight.class);

  private static final int MIN_VERSION = 15;
  private static final int MAX_LISTED_NAMES = 8;
  private static final String HISTORY = "flyway_schema_history";

  /** For the preflight, migrations and {@link ActiveLock}. */
  private static final int UNPOOLED_CONNECTIONS = 4;

  /**
   * The outcome of the checks.
   *
   * @param isNew whether the database has none of Kodama's tables yet
   * @param connectionLimit the connections that the server, the database and the role allow
   */
  public record Result(boolean isNew, List<UnmetRequirement> unmet, int connectionLimit) {}

  record ServerFacts(
      int version,
      String encoding,
      boolean fsync,
      boolean fullPageWrites,
      boolean isNeon,
      boolean readOnly,
      boolean skipsTriggers,
      int connectionLimit,
      String schemaName,
      boolean mayCreate) {}

  private final DbConfig config;
  private final List<UnmetRequirement> unmet = new ArrayList<>();

  private DatabasePreflight(DbConfig config) {
    this.config = config;
  }

  /**
   * Runs all checks on new connections.
   *
   * @throws StoreUnavailableException if the database does not respond
   */
  public static Result run(DbConfig config) {
    DatabasePreflight preflight = new DatabasePreflight(config);
    RetryingDataSource source = new RetryingDataSource(config, "db.url");
    try {
      boolean keepsSessions = SessionPooling.keepsSessions(source::open);
      try (Connection connection = source.open()) {
        if (keepsSessions) {
          SessionSettings.apply(connection, config.timeout(), config.idleInTransactionTimeout());
        } else {
          connection.unwrap(PGConnection.class).setPrepareThreshold(0);
          preflight.fail(
              Requirement.POOLING,
              "The connection pooler at db.url shares database sessions between clients (transaction or statement pooling), so durable commits and lock timeouts cannot be guaranteed.");
        }
        return preflight.check(connection);
      }
    } catch (SQLException e) {
      throw new StoreUnavailableException("the preflight failed: " + e.getMessage(), e);
    }
  }

  /** Repeats the checks on a server's pool, which monitors the pooling mode itself. */
  public static Result repeat(DbConfig config, Database database) {
    return database.autocommit(
        "run the preflight", connection -> new DatabasePreflight(config).check(connection));
  }

  /** Returns the tables in Kodama's schema, including those of other applications. */
  public static List<String> listTables(Connection connection) throws SQLException {
    return Sql.of("list_tables").on(connection).all(row -> row.getString(1));
  }

  private Result check(Connection connection) throws SQLException {
    ServerFacts server =
        Sql.of("get_server_facts").on(connection).single(Query.mapTo(ServerFacts.class));
    checkServer(server);
    List<String> tables = listTables(connection);
    boolean isNew = !tables.containsAll(List.of(HISTORY, "installation", "rooms"));
    if (isNew) {
      checkNewSchema(server, tables);
    } else {
      checkTables(connection);
    }
    return new Result(isNew, List.copyOf(unmet), server.connectionLimit());
  }

  private void checkServer(ServerFacts server) {
    if (server.version() < MIN_VERSION) {
      fail(Requirement.VERSION, "PostgreSQL %d is not supported.".formatted(server.version()));
    }
    if (!server.encoding().equals("UTF8")) {
      fail(
          Requirement.ENCODING,
          "The database's encoding is %s, so some messages and channels cannot be stored."
              .formatted(server.encoding()));
    }
    // Neon commits to its storage service, and its local disk is only a cache.
    if (!server.fsync() && !server.isNeon()) {
      fail(Requirement.FSYNC, "fsync is off, so a power failure can lose acknowledged messages.");
    }
    if (!server.fullPageWrites() && !server.isNeon()) {
      fail(
          Requirement.FULL_PAGE_WRITES,
          "full_page_writes is off, so a power failure can corrupt the database.");
    }
    if (server.readOnly()) {
      fail(Requirement.WRITABLE, "The database is read-only.");
    }
    if (server.skipsTriggers()) {
      fail(
          Requirement.TRIGGERS,
          "session_replication_role is replica, which disables foreign keys and legal holds.");
    }
    int needed = config.poolSize() + UNPOOLED_CONNECTIONS;
    if (server.connectionLimit() < needed) {
      fail(
          Requirement.CONNECTIONS,
          "PostgreSQL allows %d connections, but this process can need %d."
              .formatted(server.connectionLimit(), needed));
    }
  }

  private void checkNewSchema(ServerFacts server, List<String> tables) {
    if (server.schemaName().isEmpty()) {
      fail(
          Requirement.SCHEMA,
          "The search_path of the user %s has no schema that exists and grants it USAGE."
              .formatted(config.user()));
    } else if (!server.mayCreate()) {
      fail(
          Requirement.CREATE_PRIVILEGE,
          "Kodama's tables do not exist yet, and the user %s may not create them in the schema %s."
              .formatted(config.user(), server.schemaName()));
    }
    // The first migration commits its empty history before the other tables.
    failIfAny(
        Requirement.SCHEMA,
        "The schema " + server.schemaName() + " contains tables, but no Kodama installation",
        tables.stream().filter(name -> !name.equals(HISTORY)).toList());
  }

  private void checkTables(Connection connection) throws SQLException {
    failIfAny(
        Requirement.PRIVILEGES,
        "The user " + config.user() + " lacks privileges on these objects",
        Sql.of("list_inaccessible").on(connection).all(row -> row.getString(1)));
    failIfAny(
        Requirement.LOGGED_TABLES,
        "These tables are unlogged, so a crash or failover empties them",
        Sql.of("list_unlogged").on(connection).all(row -> row.getString(1)));
    failIfAny(
        Requirement.TRIGGERS,
        "These tables have disabled triggers",
        Sql.of("list_with_disabled_triggers").on(connection).all(row -> row.getString(1)));
    try {
      failIfAny(
          Requirement.SEQUENCES,
          "These sequences are behind their tables, so new rows are rejected as duplicates",
          IdentitySequences.listBehind(connection));
    } catch (SQLException e) {
      // The only check that reads rows. A locked or damaged table must not prevent the start.
      LOG.warn("Failed to compare the sequences with their tables: {}", e.getMessage());
    }
  }

  private void failIfAny(Requirement requirement, String cause, List<String> names) {
    if (!names.isEmpty()) {
      int listed = Math.min(names.size(), MAX_LISTED_NAMES);
      String rest = listed < names.size() ? " and " + (names.size() - listed) + " more" : "";
      fail(requirement, cause + ": " + String.join(", ", names.subList(0, listed)) + rest + ".");
    }
  }

  private void fail(Requirement requirement, String cause) {
    unmet.add(new UnmetRequirement(requirement, cause));
  }
}
