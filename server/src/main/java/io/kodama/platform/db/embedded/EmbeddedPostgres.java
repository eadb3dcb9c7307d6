package io.kodama.platform.db.embedded;

import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.runtime.FileTree;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs PostgreSQL as a child process, with its binaries and data in the data directory. It listens
 * on the loopback address only, with fsync enabled. {@link #start} and {@link #close} block.
 * Thread-safe.
 *
 * <p>The child does not outlive this process ({@link PostgresProcess}). If one survives anyway, the
 * next start finds it through {@code postmaster.pid} and terminates it first ({@link Orphan}). If
 * PostgreSQL crashes, it is restarted on the same port. A file lock, which the kernel releases when
 * this process exits, prevents a second server from using the directory.
 */
public final class EmbeddedPostgres implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedPostgres.class);
  private static final int PORT_ATTEMPTS = 3;
  private static final Duration FIRST_RETRY = Duration.ofMillis(200);
  private static final Duration LONGEST_RETRY = Duration.ofSeconds(10);

  private final BackgroundJob job = new BackgroundJob("postgres-supervisor");
  private final PostgresFolder folder;
  private final Path bin;
  private final List<String> unprivileged;
  private final List<String> overrides;
  private final FileChannel lockFile;
  private final String password;
  private final int port;
  private final CountDownLatch closing = new CountDownLatch(1);
  private PostgresProcess process;

  private EmbeddedPostgres(
      PostgresFolder folder,
      Path bin,
      List<String> unprivileged,
      List<String> overrides,
      FileChannel lockFile)
      throws IOException {
    this.folder = folder;
    this.bin = bin;
    this.unprivileged = unprivileged;
    this.overrides = overrides;
    this.lockFile = lockFile;
    password = folder.password();
    HomeMark home = new HomeMark(folder);
    home.warnOfCopy();
    Orphan.end(folder.data());
    new MajorUpgrade(folder, bin, unprivileged).run();
    initialise();
    home.write();
    PostgresBinaries.deleteOthers(folder.path(), bin);
    int chosen = freePort();
    PostgresProcess started = null;
    for (int attempt = 1; started == null; attempt++) {
      try {
        started = PostgresProcess.start(folder.path(), bin, unprivileged, chosen, overrides);
      } catch (PortTakenException e) {
        if (attempt == PORT_ATTEMPTS) {
          throw e;
        }
        LOG.debug("port {} was taken in the meantime", chosen);
        chosen = freePort();
      }
    }
    port = chosen;
    process = started;
    folder.giveLogsToOwner();
  }

  /**
   * Starts the database in a data directory, creating it on first use.
   *
   * @throws DataFolderInUseException if another server is using the directory
   * @throws UnusableFolderException if a database cannot run in the directory
   * @throws IOException if PostgreSQL cannot be started; the message gives the reason
   */
  public static EmbeddedPostgres start(Path dataFolder) throws IOException {
    PostgresFolder folder = PostgresFolder.in(dataFolder);
    return start(folder, folder.unprivileged(), List.of());
  }

  static EmbeddedPostgres start(Path dataFolder, List<String> unprivileged) throws IOException {
    return start(PostgresFolder.in(dataFolder), unprivileged, List.of());
  }

  /** Starts PostgreSQL with {@code name=value} settings that override the defaults, for tests. */
  public static EmbeddedPostgres start(
      PostgresFolder folder, List<String> unprivileged, List<String> overrides) throws IOException {
    FileChannel lockFile = folder.lock();
    try {
      Path bin = PostgresBinaries.unpack(folder.path());
      folder.password();
      folder.mend(bin);
      EmbeddedPostgres postgres =
          new EmbeddedPostgres(folder, bin, unprivileged, overrides, lockFile);
      Thread.ofVirtual().name("postgres-supervisor").start(postgres::supervise);
      return postgres;
    } catch (IOException | RuntimeException e) {
      lockFile.close();
      throw e;
    }
  }

  public String jdbcUrl() {
    return RunningPostgres.at(port, password).jdbcUrl();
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
        folder.giveToOwner();
      }
    } catch (IOException e) {
      LOG.warn("{} could not be left as it should be", folder.path(), e);
    }
  }

  private synchronized PostgresProcess current() {
    return process;
  }

  private void supervise() {
    Backoff backoff = new Backoff(FIRST_RETRY, LONGEST_RETRY, new SecureRandom());
    try {
      while (true) {
        current().awaitEnd();
        if (closing.getCount() == 0) {
          return;
        }
        LOG.error(
            "PostgreSQL ended by itself and is started again; its log: {}",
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
      Orphan.end(folder.data());
      process = PostgresProcess.start(folder.path(), bin, unprivileged, port, overrides);
      folder.giveLogsToOwner();
      return true;
    } catch (IOException | RuntimeException | Error e) {
      job.failed(e);
      return false;
    }
  }

  private void initialise() throws IOException {
    if (Files.exists(folder.initialised())) {
      return;
    }
    FileTree.delete(folder.data());
    Initdb.run(bin, unprivileged, folder.data(), folder.passwordFile());
    Files.createFile(folder.initialised());
  }

  static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
