package io.kodama.platform.db;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.local.ClusterComponent;
import io.kodama.local.PostgresGroup;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.runtime.FileTree;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A PostgreSQL with standbys, shared by all tests in the JVM, and stopped and removed when it
 * exits. Each caller gets a new database.
 */
public final class TestStandbys {

  private static final AtomicInteger DATABASES = new AtomicInteger();

  private TestStandbys() {}

  private static final class Shared {
    static final PostgresGroup SERVERS = start();

    private static PostgresGroup start() {
      try {
        Path folder = Files.createTempDirectory("kodama-test-standbys");
        PostgresGroup servers = PostgresGroup.temporary(folder);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(servers, folder)));
        servers.start();
        return servers;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private static void stop(PostgresGroup servers, Path folder) {
      servers
          .members()
          .forEach(
              ClusterComponent::kill); // No clean shutdown is needed, because the data is deleted.
      try {
        FileTree.delete(folder);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  static PostgresGroup servers() {
    return Shared.SERVERS;
  }

  /**
   * Creates a database that writes to the primary and reads from a standby when possible. The
   * caller closes it.
   */
  public static ChatDatabase database(Metrics metrics) {
    PostgresGroup servers = servers();
    String name = "test_" + DATABASES.incrementAndGet();
    servers.primary().sql("CREATE DATABASE " + name, Duration.ofSeconds(60));
    ChatDatabase database = new ChatDatabase(config(servers.jdbcUrl(), name));
    database.migrate();
    database.useStandby(config(servers.standbyUrl(), name), metrics);
    return database;
  }

  private static DbConfig config(String url, String database) {
    return new DbConfig(
        url.replace("/postgres?", "/" + database + "?"),
        servers().primary().user(),
        "",
        8,
        Duration.ofSeconds(60));
  }
}
