package io.kodama.platform.db;

import static org.awaitility.Awaitility.await;

import io.kodama.CurrentCluster;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.local.ClusterComponent;
import io.kodama.local.PostgresGroup;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.telemetry.Metrics;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** A PostgreSQL with standbys that test classes share. Each caller gets a new database. */
public final class TestStandbys {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final AtomicInteger DATABASES = new AtomicInteger();

  private TestStandbys() {}

  public static PostgresGroup servers() {
    return CurrentCluster.get(PostgresGroup.class, TestStandbys::start, TestStandbys::kill);
  }

  /** Migrates {@code template1}, so that every new database has the schema. */
  private static PostgresGroup start(Path folder) {
    PostgresGroup servers = PostgresGroup.temporary(folder);
    try {
      servers.start();
      DbConfig template = config(servers, servers.jdbcUrl(), "template1");
      MigrationScripts.flyway(template.url(), template.user(), "").load().migrate();
      return servers;
    } catch (RuntimeException e) {
      kill(servers);
      throw e;
    }
  }

  /** No clean shutdown is needed, because the data is deleted. */
  private static void kill(PostgresGroup servers) {
    servers.members().forEach(ClusterComponent::kill);
  }

  /**
   * Creates a database that writes to the primary and reads from a standby when possible. The
   * caller closes it.
   */
  public static ChatDatabase database(Metrics metrics) {
    return database(metrics, List.of());
  }

  /**
   * Like {@link #database(Metrics)}, on servers that do not support these functions for WAL
   * positions.
   */
  static ChatDatabase database(Metrics metrics, List<String> unsupported) {
    PostgresGroup servers = servers();
    String name = "test_" + DATABASES.incrementAndGet();
    servers.primary().sql("CREATE DATABASE " + name, TIMEOUT);
    for (String function : unsupported) {
      try {
        TestSql.run(
            config(servers, servers.jdbcUrl(), name),
            """
          ALTER FUNCTION pg_catalog.%1$s RENAME TO hidden_%1$s;
          CREATE FUNCTION pg_catalog.%1$s() RETURNS pg_lsn LANGUAGE plpgsql AS 'BEGIN RAISE feature_not_supported; END'
          """
                .formatted(function));
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      }
    }
    awaitReplay();
    ChatDatabase database = new ChatDatabase(config(servers, servers.jdbcUrl(), name));
    database.useStandby(config(servers, servers.standbyUrl(), name), metrics);
    return database;
  }

  /** Waits until every standby has replayed what the primary has written so far. */
  public static void awaitReplay() {
    String position = servers().primary().sql("SELECT pg_current_wal_flush_lsn()", TIMEOUT).strip();
    String query = "SELECT pg_last_wal_replay_lsn() >= '" + position + "'";
    servers()
        .members()
        .subList(1, 3)
        .forEach(standby -> await().until(() -> standby.sql(query, TIMEOUT).strip().equals("t")));
  }

  /**
   * Controls the replay on every standby.
   *
   * @param action {@code pause} or {@code resume}
   */
  public static void replay(String action) {
    servers()
        .members()
        .subList(1, 3)
        .forEach(standby -> standby.sql("SELECT pg_wal_replay_" + action + "()", TIMEOUT));
  }

  private static DbConfig config(PostgresGroup servers, String url, String database) {
    return new DbConfig(
        url.replace("/postgres?", "/" + database + "?"), servers.primary().user(), "", 8, TIMEOUT);
  }
}
