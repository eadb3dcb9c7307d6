package io.kodama.core.ingest.rabbit;

import com.rabbitmq.client.ShutdownSignalException;
import io.kodama.core.ingest.ReaderClosedException;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.runtime.Reminder;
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
final class Link implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Link.class);

  private final Broker broker;
  private final String purpose;
  private final Backoff backoff =
      new Backoff(Duration.ofMillis(100), Duration.ofSeconds(1), RandomGenerator.getDefault());
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition closing = lock.newCondition();
  private volatile @Nullable Line line;
  private final Reminder reminder = new Reminder();
  private volatile boolean closed;

  Link(Broker broker, String purpose) {
    this.broker = broker;
    this.purpose = purpose;
  }

  /**
   * Returns the open connection. Blocks while no node is reachable.
   *
   * @throws ReaderClosedException if closed, including while waiting
   */
  Line open() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      while (!closed) {
        Line current = line;
        if (current != null && current.isOpen()) {
          return current;
        }
        try {
          Line made = broker.connect(purpose);
          line = made;
          backoff.reset();
          reminder.reset();
          if (closed) {
            made.close();
          }
        } catch (IOException | ShutdownSignalException e) {
          if (reminder.isDue()) {
            LOG.warn("no RabbitMQ for {}: {}", purpose, Line.why(e));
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
  Optional<Line> current() {
    return Optional.ofNullable(line).filter(Line::isOpen);
  }

  /** Forcibly closes an unresponsive connection. Operations in progress fail. */
  void cut() {
    current().ifPresent(Line::cut);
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
    current().ifPresent(Line::close);
  }
}
