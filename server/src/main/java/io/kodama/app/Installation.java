package io.kodama.app;

import io.kodama.app.backup.PreUpgradeBackup;
import io.kodama.app.demo.DemoSettings;
import io.kodama.core.api.CoreStores;
import io.kodama.core.audit.AuditEvent;
import io.kodama.core.settings.RuntimeSettings;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.ActiveLock;
import io.kodama.platform.db.embedded.DataDirectoryInUseException;
import io.kodama.platform.db.embedded.EmbeddedPostgres;
import io.kodama.platform.db.embedded.RunningPostgres;
import io.kodama.platform.ids.IdGenerator;
import io.kodama.platform.ids.NodeNumber;
import io.kodama.platform.runtime.ClusterClock;
import io.kodama.platform.runtime.DiskSpace;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartupException;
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

  private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** Enough for one command. */
  private static final int POOL_SIZE = 2;

  private final Lifecycle lifecycle;
  private final CoreStores stores;
  private final DbConfig database;
  private final RuntimeSettings settings;
  private final boolean isServerRunning;
  private final LongSupplier ids;

  private Installation(
      Lifecycle lifecycle,
      Config config,
      CoreStores stores,
      DbConfig database,
      boolean isServerRunning) {
    InstantSource clock = stores.database().clock().source();
    this.ids =
        new IdGenerator(
            NodeNumber.fixed(RandomGenerator.getDefault().nextInt(1, NodeNumber.MAX + 1)), clock);
    this.settings = new RuntimeSettings(config, stores.database(), clock);
    this.lifecycle = lifecycle;
    this.stores = stores;
    this.database = database;
    this.isServerRunning = isServerRunning;
  }

  /**
   * Opens an existing installation. Only a server creates a data folder.
   *
   * @throws StartupException if it cannot be opened or no server has ever run here, in which case
   *     nothing is created
   */
  public static Installation open(Config config) throws StartupException {
    if (config.composition() == Composition.EMBEDDED) {
      requireInstallation(config);
    } else {
      Preflight.run(config, Duration.ZERO).enforce();
    }
    Lifecycle lifecycle = new Lifecycle();
    AtomicBoolean isServerRunning = new AtomicBoolean();
    try {
      DbConfig database =
          switch (config.composition()) {
            case EMBEDDED -> embeddedDatabase(config, lifecycle, isServerRunning);
            case STANDALONE, CLUSTER -> config.db().orElseThrow();
          };
      CoreStores stores =
          config.composition() == Composition.EMBEDDED
              ? DatabaseStartup.open(
                  database,
                  Duration.ZERO,
                  DatabaseStartup.NO_IDS,
                  schema -> PreUpgradeBackup.write(config, schema))
              : DatabaseStartup.open(database, Duration.ZERO, DatabaseStartup.NO_IDS);
      lifecycle.onStop("the database pool", stores::close);
      if (config.composition() == Composition.CLUSTER) {
        stores
            .database()
            .versions()
            .setOldest(OldProcess.oldest(OldProcess.fromSessions(stores.database())));
      }
      if (config.composition() == Composition.STANDALONE) {
        isServerRunning.set(ActiveLock.isTaken(stores.database()));
      }
      if (config.composition() != Composition.EMBEDDED) {
        stores.database().clock().synchronize(new ClusterClock(InstantSource.system()));
      }
      RemoteStoreConnector.open(config, stores, Duration.ZERO, new Metrics());
      return new Installation(lifecycle, config, stores, database, isServerRunning.get());
    } catch (StartupException e) {
      lifecycle.close();
      throw e;
    } catch (RuntimeException e) {
      lifecycle.close();
      DiskSpace.explain(config.dataDir(), e);
      throw e;
    }
  }

  private static void requireInstallation(Config config) throws StartupException {
    Path dataFolder = config.dataDir().toAbsolutePath().normalize();
    if (Files.isDirectory(dataFolder) && !Files.isExecutable(dataFolder)) {
      throw new StartupException(
          "The user %s does not have permission to open %s. Run the command with sudo."
              .formatted(System.getProperty("user.name"), dataFolder));
    }
    // The lock without a database belongs to a first start, which may still be in progress.
    if (DataDirectoryCheck.run(config) || Files.exists(dataFolder.resolve("postgres/lock"))) {
      return;
    }
    Path demo = dataFolder.resolve(DemoSettings.FOLDER);
    throw new StartupException(
        "No Kodama data found in %s. Specify the server's data directory with --data or KODAMA_DATA_DIR%s."
            .formatted(dataFolder, isInstallation(demo) ? " (the demo uses " + demo + ")" : ""));
  }

  private static boolean isInstallation(Path folder) {
    return Files.exists(folder.resolve("postgres"));
  }

  /** Returns whether an embedded or standalone server is running on it. */
  public boolean isServerRunning() {
    return isServerRunning;
  }

  DbConfig database() {
    return database;
  }

  /** Returns the configuration with the stored values. */
  public RuntimeSettings settings() {
    return settings;
  }

  /** Returns the clock that the servers use. */
  public InstantSource clock() {
    return stores.database().clock().source();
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

  private static DbConfig embeddedDatabase(
      Config config, Lifecycle lifecycle, AtomicBoolean isServerRunning) throws StartupException {
    Path dataFolder = config.dataDir();
    try {
      EmbeddedPostgres postgres = EmbeddedPostgres.start(dataFolder);
      lifecycle.onStop("PostgreSQL", postgres::close);
      return new DbConfig(
          postgres.jdbcUrl(), postgres.user(), postgres.password(), POOL_SIZE, config.dbTimeout());
    } catch (DataDirectoryInUseException e) {
      isServerRunning.set(true);
      RunningPostgres running = awaitRunning(dataFolder);
      return new DbConfig(
          running.jdbcUrl(), running.user(), running.password(), POOL_SIZE, config.dbTimeout());
    } catch (IOException e) {
      throw EmbeddedComposition.cannotStart(dataFolder, e);
    }
  }

  /** Waits for the database of a server that may still be starting. */
  private static RunningPostgres awaitRunning(Path dataFolder) throws StartupException {
    long deadline = System.nanoTime() + STARTUP_TIMEOUT.toNanos();
    while (System.nanoTime() - deadline < 0) {
      try {
        Optional<RunningPostgres> running = RunningPostgres.find(dataFolder);
        if (running.isPresent()) {
          return running.get();
        }
      } catch (IOException e) {
        throw EmbeddedComposition.cannotStart(dataFolder, e);
      }
      StartupException.pause(POLL_INTERVAL);
    }
    throw new StartupException(
        "The server that uses %s is starting or stopping. Try again.".formatted(dataFolder));
  }

  /** Adds an audit log entry for a command whose work is not one transaction. */
  public void audit(AuditEvent event) {
    stores().audit().add(event, clock().instant());
  }
}
