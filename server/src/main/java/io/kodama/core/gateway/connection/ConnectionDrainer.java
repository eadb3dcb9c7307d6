package io.kodama.core.gateway.connection;

import io.kodama.core.protocol.CloseCode;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks all clients to reconnect elsewhere, in stages of half a second and at a rate that the other
 * nodes can absorb. Each client gets a random time within its stage. A client that is still
 * connected shortly after that time is closed, but only once all its messages are acknowledged.
 */
public final class ConnectionDrainer {

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionDrainer.class);

  /** The reconnect rate that the rest of the system is expected to absorb. */
  private static final int RECONNECTS_PER_SECOND = 1_000;

  private static final Duration STAGE_DURATION = Duration.ofMillis(500);

  /** How long a client may stay after its reconnect time. */
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(1);

  /** Multiples of the golden ratio spread any run of ids evenly between 0 and 1. */
  private static final double GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2;

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final ConnectionRegistry connections;
  private final Duration timeout;

  /**
   * @param timeout the maximum total duration
   */
  public ConnectionDrainer(ConnectionRegistry connections, Duration timeout) {
    this.connections = connections;
    this.timeout = timeout;
  }

  /** Blocks until no connection is left or the time limit has passed. */
  public void run() {
    int count = connections.count();
    if (count == 0) {
      return;
    }
    long window = windowNanos(count, timeout);
    LOG.info(
        "Asking {} connections to reconnect within {} ms",
        count,
        TimeUnit.NANOSECONDS.toMillis(window));
    long start = System.nanoTime();
    long nextStage = 0;
    for (long now = 0;
        connections.count() > 0 && now < timeout.toNanos();
        now = elapsedSince(start)) {
      if (now >= nextStage) {
        nextStage = now + STAGE_DURATION.toNanos();
        double fraction = window == 0 ? 1 : Math.min(1, nextStage / (double) window);
        long withinNanos = Math.min(STAGE_DURATION.toNanos(), window);
        boolean closeUnauthenticated = now > window + GRACE_PERIOD.toNanos();
        connections.forEachOnLoop(
            connection -> runStage(connection, fraction, withinNanos, closeUnauthenticated));
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  /** Returns the time over which the reconnects are spread. */
  static long windowNanos(int count, Duration timeout) {
    return Math.min(
        TimeUnit.SECONDS.toNanos(count) / RECONNECTS_PER_SECOND, timeout.dividedBy(2).toNanos());
  }

  /** Returns whether a connection is among the given fraction that is asked first. */
  static boolean isDue(long connectionId, double fraction) {
    return (connectionId * GOLDEN_RATIO) % 1 < fraction;
  }

  private static long elapsedSince(long start) {
    return System.nanoTime() - start;
  }

  /**
   * Runs on the connection's event loop. A connection that is still joining is asked in a later
   * stage.
   *
   * @param fraction the fraction of all connections that have been asked after this stage
   * @param withinNanos the time in which they should reconnect, in nanoseconds
   * @param closeUnauthenticated whether to also close connections that have not sent {@code hello}
   */
  private static void runStage(
      GatewayConnection connection,
      double fraction,
      long withinNanos,
      boolean closeUnauthenticated) {
    if (isDue(connection.id(), fraction)) {
      Duration after = Duration.ofNanos(ThreadLocalRandom.current().nextLong(withinNanos + 1));
      if (connection.requestReconnect(after)) {
        connection
            .shard()
            .executeAfter(after.plus(GRACE_PERIOD), connection::closeWhenAcknowledged);
      } else if (closeUnauthenticated && connection.isAwaitingHello()) {
        connection.close(CloseCode.RESTARTING);
      }
    }
  }
}
