package io.kodama.core.gateway;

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
final class Drain {

  private static final Logger LOG = LoggerFactory.getLogger(Drain.class);

  /** The reconnect rate that the rest of the system is expected to absorb. */
  private static final int RECONNECTS_PER_SECOND = 1_000;

  private static final Duration STAGE = Duration.ofMillis(500);

  /** How long a client may stay after its reconnect time. */
  private static final Duration COURTESY = Duration.ofSeconds(1);

  /** Connections are assigned to stages by the last digits of their ids. */
  private static final int SHARES = 1_000;

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final Connections connections;
  private final Duration limit;

  /**
   * @param limit the maximum total duration
   */
  Drain(Connections connections, Duration limit) {
    this.connections = connections;
    this.limit = limit;
  }

  /** Blocks until no connection is left or the time limit has passed. */
  void run() {
    int count = connections.count();
    if (count == 0) {
      return;
    }
    long window =
        Math.min(
            TimeUnit.SECONDS.toNanos(count) / RECONNECTS_PER_SECOND, limit.dividedBy(2).toNanos());
    LOG.info(
        "{} connections are asked to reconnect within {} ms",
        count,
        TimeUnit.NANOSECONDS.toMillis(window));
    long start = System.nanoTime();
    long nextStage = 0;
    for (long now = 0; connections.count() > 0 && now < limit.toNanos(); now = since(start)) {
      if (now >= nextStage) {
        nextStage = now + STAGE.toNanos();
        double share = window == 0 ? 1 : Math.min(1, nextStage / (double) window);
        long within = Math.min(STAGE.toNanos(), window);
        boolean strangersToo = now > window + COURTESY.toNanos();
        connections
            .shards()
            .forEach(shard -> shard.execute(() -> ask(shard, share, within, strangersToo)));
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  private static long since(long start) {
    return System.nanoTime() - start;
  }

  /**
   * Runs on the shard's event loop. Connections that are still joining are asked in a later stage.
   *
   * @param share the fraction of all connections that have been asked after this stage
   * @param within the time in which they should reconnect, in nanoseconds
   * @param strangersToo whether to also close connections that have not sent {@code hello}
   */
  private static void ask(LoopShard shard, double share, long within, boolean strangersToo) {
    shard.forEach(
        connection -> {
          if (connection.id() % SHARES < share * SHARES) {
            Duration after = Duration.ofNanos(ThreadLocalRandom.current().nextLong(within + 1));
            if (connection.askToLeave(after)) {
              shard.executeAfter(after.plus(COURTESY), connection::closeWhenAnswered);
            } else if (strangersToo && connection.isStranger()) {
              connection.close(CloseCode.RESTARTING);
            }
          }
        });
  }
}
