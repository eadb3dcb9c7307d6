package io.kodama.core.store.postgres;

import io.kodama.app.TestCassandraKeyspaces;
import io.kodama.core.store.MemoryRemoteMessageStore;
import io.kodama.core.store.RemoteMessageStore;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.MigrationScripts;
import io.kodama.platform.db.embedded.EmbeddedPostgres;
import io.kodama.platform.db.embedded.PostgresDirectory;
import io.kodama.platform.db.embedded.RunningPostgres;
import io.kodama.platform.runtime.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * A real PostgreSQL shared by all tests in the JVM. It runs in a temporary directory, and is
 * stopped and removed when the JVM exits. Each caller gets a new database, so tests need no
 * cleanup.
 */
public final class TestPostgres {

  private static final AtomicInteger DATABASES = new AtomicInteger();
  private static final Map<String, ChatDatabase> OPENED = new ConcurrentHashMap<>();

  /** Crash and durability tests start their own PostgreSQL, with the production settings. */
  private static final List<String> SETTINGS =
      List.of("fsync=off", "full_page_writes=off", "autovacuum=off");

  private TestPostgres() {}

  private static final class Shared {
    static final RunningPostgres SERVER = start();

    private static RunningPostgres start() {
      try {
        Path folder = Files.createTempDirectory("kodama-test-postgres");
        PostgresDirectory data = PostgresDirectory.open(folder);
        EmbeddedPostgres server = EmbeddedPostgres.start(data, data.commandPrefix(), SETTINGS);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(server, folder)));
        RunningPostgres address =
            new RunningPostgres(server.jdbcUrl(), server.user(), server.password());
        lowerLoginCost(address);
        return address;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private static void stop(EmbeddedPostgres server, Path folder) {
      server.close();
      try {
        FileTree.delete(folder);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /**
   * A migrated template database. Copying it takes a fraction of the time of running all
   * migrations.
   */
  private static final class Template {
    static final String NAME = migrate("with_schema");

    private static String migrate(String name) {
      DbConfig config = create(name, "template1");
      MigrationScripts.flyway(config.url(), config.user(), config.password()).load().migrate();
      return name;
    }
  }

  /** The migrated template with the triggers of {@code version-audit.sql}. */
  private static final class AuditedTemplate {
    /** Also valid in the cassandra module, which compiles this class. */
    private static final Path SCRIPT = Path.of("../server/src/test/resources/db/version-audit.sql");

    static final String NAME = install("with_version_audit");

    private static String install(String name) {
      DbConfig config = create(name, Template.NAME);
      try {
        execute(
            new RunningPostgres(config.url(), config.user(), config.password()),
            Files.readString(SCRIPT));
        return name;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Creates a database without a schema. */
  public static DbConfig emptyDatabase() {
    return create(nextName(), "template1");
  }

  /** Returns a copy of a database that has no connections. */
  public static DbConfig copyOf(DbConfig original) {
    return create(nextName(), original.url().substring(original.url().lastIndexOf('/') + 1));
  }

  private static String nextName() {
    return "test_" + DATABASES.incrementAndGet();
  }

  private static DbConfig create(String name, String template) {
    RunningPostgres server = Shared.SERVER;
    execute(server, "CREATE DATABASE " + name + " STRATEGY file_copy TEMPLATE " + template);
    String url = server.jdbcUrl().replaceFirst("/postgres$", "/" + name);
    return new DbConfig(url, server.user(), server.password(), 16, Duration.ofSeconds(60));
  }

  /** Makes logins cheap. By default, the driver computes 4,096 HMACs for every connection. */
  public static void lowerLoginCost(RunningPostgres server) {
    execute(
        server,
        "SET scram_iterations = 1; ALTER ROLE CURRENT_USER PASSWORD '%s'"
            .formatted(server.password()));
  }

  private static void execute(RunningPostgres server, String sql) {
    try (Connection connection =
            DriverManager.getConnection(server.jdbcUrl(), server.user(), server.password());
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Creates a migrated database, which the caller closes. With {@code -Dkodama.test.remote=memory}
   * or {@code =cassandra}, it keeps its messages in that external store.
   */
  public static ChatDatabase migrated() {
    return switch (System.getProperty("kodama.test.remote")) {
      case null -> withoutRemote();
      case "memory" -> offloadingTo(new MemoryRemoteMessageStore());
      case "cassandra" -> offloadingTo(TestCassandraKeyspaces.create());
      default ->
          throw new IllegalArgumentException("kodama.test.remote must be memory or cassandra");
    };
  }

  static ChatDatabase offloadingTo(RemoteMessageStore store) {
    ChatDatabase database = open(OffloadingDatabase::new);
    database.useRemoteStore(store, true, Duration.ZERO);
    return database;
  }

  /** Restores open registration and the other default settings in a database that tests share. */
  public static void resetSettings(ChatDatabase database) {
    database.transact(
        "reset the server settings",
        connection -> {
          try (Statement statement = connection.createStatement()) {
            return statement.execute(
                "DELETE FROM team_settings; INSERT INTO team_settings (registration) VALUES ('open')");
          }
        });
  }

  /** Returns a migrated database that never uses a remote store. */
  public static ChatDatabase withoutRemote() {
    return open(ChatDatabase::new);
  }

  /** Like {@link #withoutRemote}, but a stalled JVM does not end its open transactions. */
  static ChatDatabase withLongTransactions() {
    return open(TestPostgres::withLongTransactions);
  }

  /** Connects to an existing database, with the same tolerance. */
  static ChatDatabase withLongTransactions(DbConfig config) {
    return new ChatDatabase(
        new DbConfig(config.login(), config.poolSize(), config.timeout(), config.timeout()));
  }

  private static ChatDatabase open(Function<DbConfig, ChatDatabase> constructor) {
    dropClosed();
    String name = nextName();
    ChatDatabase database = constructor.apply(create(name, AuditedTemplate.NAME));
    OPENED.put(name, database);

    return database;
  }

  /** Frees 13 MB for each database, usually before the kernel has written it to disk. */
  private static void dropClosed() {
    OPENED.forEach(
        (name, database) -> {
          if (database.pool().isClosed() && OPENED.remove(name, database)) {
            execute(Shared.SERVER, "DROP DATABASE " + name + " WITH (FORCE)");
          }
        });
  }

  /** Creates a migrated database for tests that open it themselves. */
  public static DbConfig databaseWithSchema() {
    return create(nextName(), Template.NAME);
  }
}
