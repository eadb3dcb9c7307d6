package io.kodama.platform.db.embedded;

import io.kodama.platform.jobs.Job;
import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.runtime.Backoff;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs PostgreSQL as a child process, with its binaries and data in the data directory. It listens
 * on the loopback address only, with fsync enabled. {@link #start} and {@link #close} block.
 * Thread-safe.
 *
 * <p>The child does not outlive this process ({@link PostgresProcess}). If one survives anyway, the
 * next start finds it through {@code postmaster.pid} and terminates it first ({@link
 * OrphanedPostgres}). If PostgreSQL crashes, it is restarted on the same port. A file lock, which
 * the kernel releases when this process exits, prevents a second server from using the directory.
 */
public final class EmbeddedPostgres implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedPostgres.class);
  public static final Job MAINTENANCE = Job.delayed("postgres-maintenance", Duration.ofSeconds(30));

  private static final Duration PROGRAM_CHECK_INTERVAL = Duration.ofMinutes(10);
  private static final int MAX_PORT_ATTEMPTS = 3;
  private static final Duration INITIAL_RETRY_DELAY = Duration.ofMillis(200);
  private static final Duration MAX_RETRY_DELAY = Duration.ofSeconds(10);

  /** Turns off four helper processes. The older version that an upgrade starts has no io_method. */
  private static final List<String> FEWER_PROCESSES =
      List.of("io_method=sync", "max_logical_replication_workers=0");

  private final BackgroundJob job = new BackgroundJob("postgres-supervisor");
  private final PostgresDirectory folder;
  private final Path bin;
  private final List<String> commandPrefix;
  private final List<String> settings;
  private final FileChannel lockFile;
  private final String password;
  private final int port;
  private final CountDownLatch closing = new CountDownLatch(1);
  private PostgresProcess process;
  private long lastProgramCheckNanos = System.nanoTime();

  private EmbeddedPostgres(
      PostgresDirectory folder,
      Path bin,
      List<String> commandPrefix,
      List<String> overrides,
      FileChannel lockFile)
      throws IOException {
    this.folder = folder;
    this.bin = bin;
    this.commandPrefix = commandPrefix;
    this.settings = Stream.concat(FEWER_PROCESSES.stream(), overrides.stream()).toList();
    this.lockFile = lockFile;
    password = folder.password();
    int candidatePort = freePort();
    PostgresProcess started = null;
    for (int attempt = 1; started == null; attempt++) {
      try {
        started = PostgresProcess.start(folder.path(), bin, commandPrefix, candidatePort, settings);
      } catch (PortInUseException e) {
        if (attempt == MAX_PORT_ATTEMPTS) {
          throw e;
        }
        LOG.debug("Port {} was taken by another process", candidatePort);
        candidatePort = freePort();
      }
    }
    port = candidatePort;
    process = started;
    try {
      folder.restoreLogOwnership();
      DatabasePassword.verify(RunningPostgres.onPort(port, password), folder.passwordFile());
    } catch (IOException | RuntimeException e) {
      started.stop();
      throw e;
    }
  }

  /**
   * Starts the database in a data directory, creating it on first use.
   *
   * @throws DataDirectoryInUseException if another server is using the directory
   * @throws UnusableDataDirectoryException if a database cannot run in the directory
   * @throws IOException if PostgreSQL cannot be started; the message gives the reason
   */
  public static EmbeddedPostgres start(Path dataFolder) throws IOException {
    PostgresDirectory folder = PostgresDirectory.open(dataFolder);
    return start(folder, folder.commandPrefix(), List.of());
  }

  static EmbeddedPostgres start(Path dataFolder, List<String> commandPrefix) throws IOException {
    return start(PostgresDirectory.open(dataFolder), commandPrefix, List.of());
  }

  /** Starts PostgreSQL with {@code name=value} settings that override the defaults, for tests. */
  public static EmbeddedPostgres start(
      PostgresDirectory folder, List<String> commandPrefix, List<String> overrides)
      throws IOException {
    FileChannel lockFile = folder.lock();
    try {
      folder.restoreLogOwnership();
      Path bin = new DatabaseSetup(folder, commandPrefix).run();
      EmbeddedPostgres postgres =
          new EmbeddedPostgres(folder, bin, commandPrefix, overrides, lockFile);
      Thread.ofVirtual().name("postgres-supervisor").start(postgres::supervise);
      return postgres;
    } catch (IOException | RuntimeException e) {
      lockFile.close();
      throw e;
    }
  }

  public String jdbcUrl() {
    return RunningPostgres.onPort(port, password).jdbcUrl();
  }

  public String user() {
    return RunningPostgres.USER;
  }

  public String password() {
    return password;
  }

  /**
   * Performs a fast shutdown: open transactions are rolled back and committed data is kept.
   * Idempotent.
   */
  @Override
  public void close() {
    closing.countDown();
    current().stop();
    try (FileChannel held = lockFile) {
      if (held.isOpen()) {
        folder.restoreOwnership();
      }
    } catch (IOException e) {
      LOG.warn("Failed to restore the ownership of {}", folder.path(), e);
    }
  }

  /** One run of {@link #MAINTENANCE}. */
  public synchronized void maintain() throws IOException {
    if (closing.getCount() == 0) {
      return;
    }
    PostgresLog.rotate(folder.path().resolve("postgres.log"));
    if (System.nanoTime() - lastProgramCheckNanos > PROGRAM_CHECK_INTERVAL.toNanos()) {
      repairPrograms();
    }
  }

  /** Safe while PostgreSQL runs: its processes keep the files that they have loaded. */
  synchronized void repairPrograms() throws IOException {
    PostgresBinaries.unpack(folder.path());
    lastProgramCheckNanos = System.nanoTime();
  }

  private synchronized PostgresProcess current() {
    return process;
  }

  private void supervise() {
    Backoff backoff = new Backoff(INITIAL_RETRY_DELAY, MAX_RETRY_DELAY, new SecureRandom());
    try {
      while (true) {
        current().awaitExit();
        if (closing.getCount() == 0) {
          return;
        }
        LOG.error(
            "PostgreSQL exited unexpectedly and is being restarted; see its log: {}",
            folder.path().resolve("postgres.log"));
        while (!restart()) {
          if (closing.await(backoff.next().toMillis(), TimeUnit.MILLISECONDS)) {
            return;
          }
        }
        backoff.reset();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Uses the same lock as {@link #close}, so that no process is started after closing. */
  private synchronized boolean restart() {
    if (closing.getCount() == 0) {
      return true;
    }
    try {
      process.stop();
      OrphanedPostgres.terminate(folder.data());
      repairPrograms();
      folder.repair(bin);
      process = PostgresProcess.start(folder.path(), bin, commandPrefix, port, settings);
      folder.restoreLogOwnership();
      return true;
    } catch (IOException | RuntimeException | Error e) {
      job.failed(e);
      return false;
    }
  }

  static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
