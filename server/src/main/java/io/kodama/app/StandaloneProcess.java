package io.kodama.app;

import io.kodama.platform.config.Config;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.ActiveLock;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.http.HttpFrontend;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartupException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A process with {@code composition: standalone}. It waits as a standby until it has the {@link
 * ActiveLock}, and then runs a {@link Server}. If another process takes over, it discards that
 * server at once, with all its caches, and waits again.
 */
public final class StandaloneProcess implements AutoCloseable {

  /** How long to wait for a database that starts at the same time, or for its migration. */
  static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(StandaloneProcess.class);

  private final Config config;
  private final DbConfig database;
  private final Semaphore wakeUps = new Semaphore(0);
  private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();
  private volatile boolean closed;

  public StandaloneProcess(Config config) {
    this.config = config;
    this.database = config.db().orElseThrow();
  }

  /**
   * Blocks until {@link #close}.
   *
   * @param onActive receives the server of each term when it is usable
   * @throws StartupException if a server cannot start, in which case nothing is left running
   */
  public void run(Consumer<Server> onActive) throws StartupException, InterruptedException {
    try {
      // A standby reports these errors now, and not when it is needed.
      HttpFrontend.requirePortAvailable(config.http());
      ConfigFileValidator.requireValid(config, InstantSource.system());
      Preflight.run(config, STARTUP_TIMEOUT).enforce().logWarnings();
      while (!closed) {
        try (ActiveLock lock = new ActiveLock(database, wakeUps::release)) {
          if (lock.tryAcquire(this::createSchema) || waitAsStandby(lock)) {
            serve(lock, onActive);
          }
        }
      }
    } finally {
      stopped.complete(true);
    }
  }

  /** Stops {@link #run} and waits for it. Any thread. */
  @Override
  public void close() {
    closed = true;
    wakeUps.release();
    stopped.join();
  }

  private void createSchema() throws StartupException {
    Preflight.run(config, STARTUP_TIMEOUT).enforce();
    DataDirectoryCheck.requireUnused(config);
    DatabaseStartup.open(database, STARTUP_TIMEOUT, DatabaseStartup.NO_IDS).close();
  }

  /** Returns true with the lock, or false if this process is stopping. */
  private boolean waitAsStandby(ActiveLock lock) throws StartupException, InterruptedException {
    try (Lifecycle standby = new Lifecycle()) {
      StandbyFrontend.start(config, standby);
      StandbyStorageCheck storage = StandbyStorageCheck.start(config, standby);
      LOG.info("Waiting as a standby until no other process is active on the database");
      while (!closed) {
        var _ = wakeUps.tryAcquire(ActiveLock.INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        storage.throwIfFailed();
        if (!closed && lock.tryAcquire(this::createSchema)) {
          LOG.info("Taking over as the active process");
          return true;
        }
      }
      return false;
    }
  }

  private void serve(ActiveLock lock, Consumer<Server> onActive)
      throws StartupException, InterruptedException {
    try (Server server = Server.start(config, lock)) {
      onActive.accept(server);
      while (!closed && !lock.hasEnded()) {
        wakeUps.acquire();
      }
      if (lock.hasEnded()) {
        LOG.warn(
            "Another process has taken over, or the database was restored. Becoming a standby");
        server.abort();
      }
    } catch (StartupException | StoreUnavailableException e) {
      if (!lock.hasEnded()) {
        throw e;
      }
      LOG.warn("Another process has taken over during the start. Becoming a standby");
    }
  }
}
