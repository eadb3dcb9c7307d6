package io.kodama.core.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import io.kodama.platform.runtime.StartupException;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the current driver session and its prepared statements. Thread-safe.
 *
 * <p>A session reconnects only to addresses that it already knows, so it never finds a cluster
 * whose nodes have all moved. While the cluster is unresponsive, a virtual thread therefore opens a
 * new session from the configured names and switches to it once a quorum responds.
 */
final class CassandraSessionManager implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(CassandraSessionManager.class);

  /** The interval between health checks, and between attempts to open a session. */
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

  private record PreparedSession(CqlSession session, CassandraStatements statements) {}

  private final Supplier<CqlSession> opener;
  private final CqlTemplates cql;
  private final CassandraHealthCheck healthCheck;
  private final Thread watcher;
  private volatile PreparedSession current;
  private volatile boolean closed;

  /**
   * @param first an open session whose keyspace has the schema; closed with this object
   * @param opener opens another session, resolving the node names again
   */
  CassandraSessionManager(CqlSession first, Supplier<CqlSession> opener, CqlTemplates cql) {
    this.opener = opener;
    this.cql = cql;
    current = new PreparedSession(first, new CassandraStatements(first, cql));
    healthCheck =
        new CassandraHealthCheck(() -> session().executeAsync(statements().healthCheck()));
    watcher = Thread.ofVirtual().name("cassandra-reconnect").start(this::reconnectLoop);
  }

  CqlSession session() {
    return current.session();
  }

  /** Bound statements remain valid in later sessions, which prepare the same queries. */
  CassandraStatements statements() {
    return current.statements();
  }

  /** Returns whether a quorum responded within the last few seconds. Does not block. */
  boolean isReady() {
    return healthCheck.isHealthy();
  }

  private void reconnectLoop() {
    try {
      while (!closed) {
        Thread.sleep(CHECK_INTERVAL);
        if (!closed && !healthCheck.isHealthy()) {
          reconnect();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // interrupted by close()
    }
  }

  /**
   * Does not create the schema, so that an empty cluster under the same names is not mistaken for
   * the old one.
   */
  private void reconnect() {
    CqlSession unused = null;
    try {
      unused = opener.get();
      PreparedSession next = new PreparedSession(unused, new CassandraStatements(unused, cql));
      next.session().execute(next.statements().healthCheck());
      unused = replaceWith(next);
    } catch (RuntimeException e) {
      LOG.debug("Failed to open a new Cassandra session: {}", StartupException.rootMessage(e));
    } finally {
      if (unused != null) {
        unused.closeAsync();
      }
    }
  }

  /** Returns the session that is no longer needed. */
  private synchronized CqlSession replaceWith(PreparedSession next) {
    if (closed || healthCheck.isHealthy()) {
      return next.session();
    }
    CqlSession previous = current.session();
    current = next;
    LOG.info("Reconnected to Cassandra with a new session");
    return previous;
  }

  @Override
  public synchronized void close() {
    closed = true;
    watcher.interrupt();
    healthCheck.close();
    current.session().close();
  }
}
