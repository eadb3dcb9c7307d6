package io.kodama.core.gateway;

import io.kodama.core.protocol.CloseCode;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends everybody elsewhere, in stages of half a second: so many at a time as the others can take,
 * each told to reconnect at a moment of its own within the stage. Who has not left shortly after
 * that moment is closed, but not before every message that it sent has its answer.
 */
final class Drain {

  private static final Logger LOG = LoggerFactory.getLogger(Drain.class);

  /** How many reconnects a second the rest of the system is asked to take. */
  private static final int RECONNECTS_PER_SECOND = 1_000;

  private static final Duration STAGE = Duration.ofMillis(500);

  /** How long a client may take from its moment on. */
  private static final Duration COURTESY = Duration.ofSeconds(1);

  /** Connections are told apart by the last digits of their numbers. */
  private static final int SHARES = 1_000;

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final Connections connections;
  private final Duration limit;

  /**
   * @param limit how long all of it may take
   */
  Drain(Connections connections, Duration limit) {
    this.connections = connections;
    this.limit = limit;
  }

  /** Returns when no connection is left, or the limit has passed. */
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
   * On the shard's loop. Who is just joining is asked at a later stage.
   *
   * @param share of all connections that have been asked after this
   * @param within the time in which they are to reconnect, in nanoseconds
   * @param strangersToo whether those are closed now who have not said who they are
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
