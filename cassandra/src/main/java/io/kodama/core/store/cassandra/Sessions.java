package io.kodama.core.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import io.kodama.platform.runtime.StartFailure;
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
final class Sessions implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Sessions.class);

  /** The interval between health checks, and between attempts to open a session. */
  private static final Duration PERIOD = Duration.ofSeconds(5);

  private record Open(CqlSession session, Statements statements) {}

  private final Supplier<CqlSession> opener;
  private final Cql cql;
  private final Pulse pulse;
  private final Thread watcher;
  private volatile Open current;
  private volatile boolean closed;

  /**
   * @param first an open session whose keyspace has the schema; closed with this object
   * @param opener opens another session, resolving the node names again
   */
  Sessions(CqlSession first, Supplier<CqlSession> opener, Cql cql) {
    this.opener = opener;
    this.cql = cql;
    current = new Open(first, new Statements(first, cql));
    pulse = new Pulse(() -> session().executeAsync(statements().answers()));
    watcher = Thread.ofVirtual().name("cassandra-reconnect").start(this::watch);
  }

  CqlSession session() {
    return current.session();
  }

  /** Bound statements remain valid in later sessions, which prepare the same queries. */
  Statements statements() {
    return current.statements();
  }

  /** Returns whether a quorum responded within the last few seconds. Does not block. */
  boolean isReady() {
    return pulse.beats();
  }

  private void watch() {
    try {
      while (!closed) {
        Thread.sleep(PERIOD);
        if (!closed && !pulse.beats()) {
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
      Open next = new Open(unused, new Statements(unused, cql));
      next.session().execute(next.statements().answers());
      unused = replaceWith(next);
    } catch (RuntimeException e) {
      LOG.debug("cannot open a new Cassandra session: {}", StartFailure.root(e));
    } finally {
      if (unused != null) {
        unused.closeAsync();
      }
    }
  }

  /** Returns the session that is no longer needed. */
  private synchronized CqlSession replaceWith(Open next) {
    if (closed || pulse.beats()) {
      return next.session();
    }
    CqlSession previous = current.session();
    current = next;
    LOG.info("reconnected to Cassandra with a new session");
    return previous;
  }

  @Override
  public synchronized void close() {
    closed = true;
    watcher.interrupt();
    pulse.close();
    current.session().close();
  }
}
