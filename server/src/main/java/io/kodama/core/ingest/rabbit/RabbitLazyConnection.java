package io.kodama.core.ingest.rabbit;

import com.rabbitmq.client.ShutdownSignalException;
import io.kodama.core.ingest.ReaderClosedException;
import io.kodama.platform.rabbit.RabbitConnection;
import io.kodama.platform.rabbit.RabbitConnector;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.runtime.LogThrottle;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A shared connection that is opened on first use and reopened on demand after a loss. Thread-safe.
 */
final class RabbitLazyConnection implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RabbitLazyConnection.class);

  private final RabbitConnector connector;
  private final String purpose;
  private final Backoff backoff =
      new Backoff(Duration.ofMillis(100), Duration.ofSeconds(1), RandomGenerator.getDefault());
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition closing = lock.newCondition();
  private volatile @Nullable RabbitConnection connection;
  private final LogThrottle logThrottle = new LogThrottle();
  private volatile boolean closed;

  RabbitLazyConnection(RabbitConnector connector, String purpose) {
    this.connector = connector;
    this.purpose = purpose;
  }

  /**
   * Returns the open connection. Blocks while no node is reachable.
   *
   * @throws ReaderClosedException if closed, including while waiting
   */
  RabbitConnection open() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      while (!closed) {
        RabbitConnection current = connection;
        if (current != null && current.isOpen()) {
          return current;
        }
        try {
          RabbitConnection opened = connector.connect(purpose);
          connection = opened;
          backoff.reset();
          logThrottle.reset();
          if (closed) {
            opened.close();
          }
        } catch (IOException | ShutdownSignalException e) {
          if (logThrottle.isDue()) {
            LOG.warn(
                "Failed to connect to RabbitMQ for {}: {}",
                purpose,
                RabbitConnection.rootMessage(e));
          }
          closing.await(backoff.next().toMillis(), TimeUnit.MILLISECONDS);
        }
      }
      throw new ReaderClosedException("the ingest log is closed", null);
    } finally {
      lock.unlock();
    }
  }

  /** Returns the open connection, if there is one. */
  Optional<RabbitConnection> current() {
    return Optional.ofNullable(connection).filter(RabbitConnection::isOpen);
  }

  /** Idempotent. Does not wait for a connection attempt in progress, whose result is discarded. */
  @Override
  public void close() {
    closed = true;
    if (lock.tryLock()) {
      try {
        closing.signalAll();
      } finally {
        lock.unlock();
      }
    }
    current().ifPresent(RabbitConnection::close);
  }
}
