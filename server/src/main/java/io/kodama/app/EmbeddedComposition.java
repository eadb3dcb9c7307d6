package io.kodama.app;

import io.kodama.app.backup.PreUpgradeBackup;
import io.kodama.core.api.CoreStores;
import io.kodama.core.balance.WorkerRegistry;
import io.kodama.core.balance.memory.SingleWorkerRegistry;
import io.kodama.core.call.CallBus;
import io.kodama.core.call.memory.MemoryCallBus;
import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.DeliveryInbox;
import io.kodama.core.delivery.memory.MemoryDelivery;
import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.core.deliveryreceipts.memory.MemoryDeliveryReceipts;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.IngestSettings;
import io.kodama.core.ingest.IngestSource;
import io.kodama.core.ingest.memory.MemoryIngestLog;
import io.kodama.core.live.LiveEventBus;
import io.kodama.core.live.LiveSettings;
import io.kodama.core.live.StreamBuffers;
import io.kodama.core.live.memory.MemoryLiveEventBus;
import io.kodama.core.live.memory.MemoryStreamBuffers;
import io.kodama.core.presence.Presence;
import io.kodama.core.presence.memory.MemoryPresence;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.ActiveLock;
import io.kodama.platform.db.embedded.DataDirectoryInUseException;
import io.kodama.platform.db.embedded.EmbeddedPostgres;
import io.kodama.platform.db.embedded.UnusableDataDirectoryException;
import io.kodama.platform.http.Readiness;
import io.kodama.platform.ids.IdGenerator;
import io.kodama.platform.ids.NodeNumber;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.operations.ProcessSampleRegistry;
import io.kodama.platform.operations.memory.MemoryProcessSampleRegistry;
import io.kodama.platform.ratelimit.RateLimiter;
import io.kodama.platform.ratelimit.memory.MemoryRateLimiter;
import io.kodama.platform.runtime.DiskSpace;
import io.kodama.platform.runtime.InstanceName;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The adapters of a single process: in-memory services, and a PostgreSQL that is started in the
 * data folder or, for a standalone server, external.
 */
final class EmbeddedComposition implements ServerPorts {

  /**
   * PostgreSQL shares the cores. More connections would only compete with the event loops, and each
   * keeps its own plans.
   */
  private static final int POOL_SIZE =
      Math.clamp(3L * Runtime.getRuntime().availableProcessors(), 6, 16);

  private final Lifecycle lifecycle;
  private final CoreStores stores;
  private final LongSupplier ids;
  private final MemoryIngestLog log;
  private final MemoryDelivery delivery;
  private final MemoryPresence presence;
  private final MemoryLiveEventBus live;
  private final MemoryStreamBuffers streams = new MemoryStreamBuffers();
  private final MemoryCallBus calls = new MemoryCallBus();
  private final MemoryDeliveryReceipts receipts = new MemoryDeliveryReceipts(System::nanoTime);
  private final MemoryRateLimiter limiter = new MemoryRateLimiter(System::nanoTime);
  private final SingleWorkerRegistry workerRegistry = new SingleWorkerRegistry();
  private final MemoryProcessSampleRegistry board = new MemoryProcessSampleRegistry();

  private EmbeddedComposition(
      Config config,
      Lifecycle lifecycle,
      CoreStores stores,
      LongSupplier ids,
      InstantSource clock,
      Metrics metrics,
      BooleanSupplier isDatabaseFull) {
    this.lifecycle = lifecycle;
    this.stores = stores;
    this.ids = ids;
    log = new MemoryIngestLog(config.get(IngestSettings.GROUP), metrics, isDatabaseFull);
    lifecycle.onStop("the ingest log", log::close);
    delivery = new MemoryDelivery(InstanceName.of(config.serverName()));
    lifecycle.onStop("delivery", delivery::close);
    presence = new MemoryPresence(config.presence(), config.gateway().connectionsPerUser(), clock);
    lifecycle.onStop("presence", presence::close);
    live =
        new MemoryLiveEventBus(
            config.get(LiveSettings.GROUP).keptNames(),
            config.get(LiveSettings.GROUP).keptBytes(),
            System::nanoTime);
    lifecycle.onStop("live events", live::close);
  }

  static EmbeddedComposition open(
      Config config,
      InstantSource clock,
      Metrics metrics,
      Readiness readiness,
      JobRunner jobs,
      DiskMonitor disk)
      throws StartupException {
    Lifecycle lifecycle = new Lifecycle();
    try {
      EmbeddedPostgres postgres = startPostgres(config.dataDir());
      lifecycle.onStop("PostgreSQL", postgres::close);
      jobs.schedule(EmbeddedPostgres.MAINTENANCE, postgres::maintain);
      LongSupplier ids = new IdGenerator(NodeNumber.fixed(0), clock);
      CoreStores stores =
          DatabaseStartup.open(
              database(postgres, config.dbTimeout()),
              Duration.ZERO,
              ids,
              schema -> PreUpgradeBackup.write(config, schema));
      lifecycle.onStop("the database pool", stores::close);
      DatabaseStartup.requirePartitionCount(
          stores.database(), config.get(IngestSettings.GROUP).partitions());
      EmbeddedComposition composition =
          new EmbeddedComposition(config, lifecycle, stores, ids, clock, metrics, disk::isFull);
      composition.addChecks(readiness);

      disk.start(metrics, readiness, jobs);
      return composition;
    } catch (StartupException e) {
      lifecycle.close();
      throw DiskSpace.explain(config.dataDir(), e);
    } catch (RuntimeException e) {
      lifecycle.close();
      DiskSpace.explain(config.dataDir(), e);
      throw e;
    }
  }

  /** Opens the adapters on an external database, with a pool that ends with the lock's term. */
  static EmbeddedComposition openStandalone(
      Config config, ActiveLock lock, InstantSource clock, Metrics metrics, Readiness readiness)
      throws StartupException {
    Lifecycle lifecycle = new Lifecycle();
    try {
      DbConfig database = config.db().orElseThrow();
      LongSupplier ids = new IdGenerator(NodeNumber.fixed(0), clock);
      CoreStores stores =
          DatabaseStartup.open(
              new ChatDatabase(database, lock),
              database,
              StandaloneProcess.STARTUP_TIMEOUT,
              ids,
              _ -> {});
      lifecycle.onStop("the database pool", stores::close);
      if (!DatabaseStartup.wasUsed(stores.database())) {
        DataDirectoryCheck.requireUnused(config);
      }
      // Rejects a former cluster's database that has messages in Cassandra.
      RemoteStoreConnector.open(config, stores, Duration.ZERO, metrics);
      DatabaseStartup.requirePartitionCount(
          stores.database(), config.get(IngestSettings.GROUP).partitions());
      EmbeddedComposition composition =
          new EmbeddedComposition(config, lifecycle, stores, ids, clock, metrics, () -> false);
      composition.addChecks(readiness);
      StandbyFrontend.addActiveCheck(readiness, lock::isConfirmed);
      return composition;
    } catch (StartupException | RuntimeException e) {
      lifecycle.close();
      throw e;
    }
  }

  private void addChecks(Readiness readiness) {
    readiness.add("database", stores.database().pool()::isReady);
    readiness.add("ingest", log::isReady);
    readiness.add("delivery", delivery::isReady);
    readiness.add("presence", presence::isReady);
  }

  static EmbeddedPostgres startPostgres(Path dataFolder) throws StartupException {
    try {
      return EmbeddedPostgres.start(dataFolder);
    } catch (IOException e) {
      throw cannotStart(dataFolder, e);
    }
  }

  static StartupException cannotStart(Path dataFolder, IOException cause) {
    String message =
        switch (cause) {
          case DataDirectoryInUseException inUse -> String.valueOf(inUse.getMessage());
          case UnusableDataDirectoryException unusable -> String.valueOf(unusable.getMessage());
          case FileSystemException unusable ->
              "Cannot use the data directory %s (%s: %s). Make it writable for the user %s, or choose another with --data."
                  .formatted(
                      dataFolder,
                      unusable.getClass().getSimpleName(),
                      unusable.getMessage(),
                      System.getProperty("user.name"));
          default ->
              "Failed to start PostgreSQL: %s. If one of its files is damaged, see docs/admin/data-directory.md."
                  .formatted(cause.getMessage());
        };
    StartupException failure = new StartupException(message, cause);
    return cause instanceof DataDirectoryInUseException
        ? failure
        : DiskSpace.explain(dataFolder, failure);
  }

  static DbConfig database(EmbeddedPostgres postgres, Duration timeout) {
    // See logs_private_state().
    String url = postgres.jdbcUrl() + "?options=-c%20kodama.local_hints=on";
    return new DbConfig(url, postgres.user(), postgres.password(), POOL_SIZE, timeout);
  }

  @Override
  public CoreStores stores() {
    return stores;
  }

  @Override
  public LongSupplier ids() {
    return ids;
  }

  @Override
  public IngestLog ingest() {
    return log;
  }

  @Override
  public IngestSource source() {
    return log;
  }

  @Override
  public Delivery delivery() {
    return delivery;
  }

  @Override
  public DeliveryInbox inbox() {
    return delivery;
  }

  @Override
  public Presence presence() {
    return presence;
  }

  @Override
  public LiveEventBus live() {
    return live;
  }

  @Override
  public StreamBuffers streams() {
    return streams;
  }

  @Override
  public CallBus calls() {
    return calls;
  }

  @Override
  public DeliveryReceipts receipts() {
    return receipts;
  }

  @Override
  public RateLimiter limiter() {
    return limiter;
  }

  @Override
  public ProcessSampleRegistry sampleBoard() {
    return board;
  }

  @Override
  public WorkerRegistry workerRoster() {
    return workerRegistry;
  }

  @Override
  public void rejectDrafts() {
    log.close();
  }

  @Override
  public void abort() {
    log.abort();
    stores().close();
  }

  @Override
  public void close() {
    lifecycle.close();
  }
}
