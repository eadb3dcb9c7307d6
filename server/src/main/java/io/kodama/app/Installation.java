package io.kodama.app;

import io.kodama.app.backup.BeforeUpgrade;
import io.kodama.app.demo.DemoSettings;
import io.kodama.core.api.CoreStores;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.embedded.DataFolderInUseException;
import io.kodama.platform.db.embedded.EmbeddedPostgres;
import io.kodama.platform.db.embedded.RunningPostgres;
import io.kodama.platform.ids.IdGenerator;
import io.kodama.platform.ids.NodeNumber;
import io.kodama.platform.runtime.DataDisk;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartFailure;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Gives administrative commands access to an installation's stores, whether or not its servers are
 * running. Connects to the database of a running embedded server, or starts that database
 * temporarily. Blocking.
 */
public final class Installation implements AutoCloseable {

  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration POLL = Duration.ofMillis(100);

  /** Enough for one command. */
  private static final int POOL_SIZE = 2;

  private static final Duration DB_TIMEOUT = Duration.ofSeconds(10);

  private final Lifecycle lifecycle;
  private final CoreStores stores;
  private final DbConfig database;
  private final boolean isServed;
  private final LongSupplier ids =
      new IdGenerator(
          NodeNumber.fixed(RandomGenerator.getDefault().nextInt(1, NodeNumber.MAX + 1)),
          InstantSource.system());

  private Installation(
      Lifecycle lifecycle, CoreStores stores, DbConfig database, boolean isServed) {
    this.lifecycle = lifecycle;
    this.stores = stores;
    this.database = database;
    this.isServed = isServed;
  }

  /**
   * Opens an existing installation. Only a server creates a data folder.
   *
   * @throws StartFailure if it cannot be opened or no server has ever run here, in which case
   *     nothing is created
   */
  public static Installation open(Config config) throws StartFailure {
    if (config.composition() == Composition.EMBEDDED) {
      require(config.dataDir().toAbsolutePath().normalize());
    }
    Lifecycle lifecycle = new Lifecycle();
    AtomicBoolean isServed = new AtomicBoolean();
    try {
      DbConfig database =
          switch (config.composition()) {
            case EMBEDDED -> embedded(config.dataDir(), lifecycle, isServed);
            case CLUSTER -> config.db().orElseThrow();
          };
      CoreStores stores =
          config.composition() == Composition.EMBEDDED
              ? DatabaseStartup.open(
                  database,
                  Duration.ZERO,
                  DatabaseStartup.NO_IDS,
                  schema -> BeforeUpgrade.copy(config, schema))
              : DatabaseStartup.open(database, Duration.ZERO, DatabaseStartup.NO_IDS);
      lifecycle.onStop("the database pool", stores::close);
      RemotePlace.open(config, stores, Duration.ZERO, new Metrics());
      return new Installation(lifecycle, stores, database, isServed.get());
    } catch (StartFailure e) {
      lifecycle.close();
      throw e;
    } catch (RuntimeException e) {
      lifecycle.close();
      DataDisk.explain(config.dataDir(), e);
      throw e;
    }
  }

  private static void require(Path dataFolder) throws StartFailure {
    if (isInstallation(dataFolder)) {
      return;
    }
    if (Files.isDirectory(dataFolder) && !Files.isExecutable(dataFolder)) {
      throw new StartFailure(
          "the user %s has no permission to open %s: run the command with sudo"
              .formatted(System.getProperty("user.name"), dataFolder));
    }
    Path demo = dataFolder.resolve(DemoSettings.FOLDER);
    throw new StartFailure(
        "there is no Kodama data in %s; name the server's folder with --data or KODAMA_DATA_DIR%s"
            .formatted(dataFolder, isInstallation(demo) ? " (the demo's is " + demo + ")" : ""));
  }

  private static boolean isInstallation(Path folder) {
    return Files.exists(folder.resolve("postgres"));
  }

  /** Returns whether an embedded server is running on it. */
  public boolean isServed() {
    return isServed;
  }

  DbConfig database() {
    return database;
  }

  public CoreStores stores() {
    return stores;
  }

  /**
   * Generates ids for users, rooms and invitations. The node number is random and never that of an
   * embedded server. If a cluster node has the same number and generates an id in the same
   * millisecond, the database rejects the duplicate.
   */
  public LongSupplier ids() {
    return ids;
  }

  @Override
  public void close() {
    lifecycle.close();
  }

  private static DbConfig embedded(Path dataFolder, Lifecycle lifecycle, AtomicBoolean isServed)
      throws StartFailure {
    try {
      EmbeddedPostgres postgres = EmbeddedPostgres.start(dataFolder);
      lifecycle.onStop("PostgreSQL", postgres::close);
      return new DbConfig(
          postgres.jdbcUrl(), postgres.user(), postgres.password(), POOL_SIZE, DB_TIMEOUT);
    } catch (DataFolderInUseException e) {
      isServed.set(true);
      RunningPostgres running = running(dataFolder);
      return new DbConfig(
          running.jdbcUrl(), running.user(), running.password(), POOL_SIZE, DB_TIMEOUT);
    } catch (IOException e) {
      throw EmbeddedComposition.cannotStart(dataFolder, e);
    }
  }

  /** Waits for the database of a server that may still be starting. */
  private static RunningPostgres running(Path dataFolder) throws StartFailure {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (System.nanoTime() - deadline < 0) {
      try {
        Optional<RunningPostgres> running = RunningPostgres.find(dataFolder);
        if (running.isPresent()) {
          return running.get();
        }
      } catch (IOException e) {
        throw EmbeddedComposition.cannotStart(dataFolder, e);
      }
      StartFailure.pause(POLL);
    }
    throw new StartFailure(
        "the server of %s starts or stops at the moment; try again".formatted(dataFolder));
  }
}
