package io.kodama.core.gateway.connection;

import io.kodama.core.gateway.rooms.LoopShard;
import io.kodama.core.gateway.socket.BufferGrowth;
import io.kodama.platform.capacity.ByteBudget;
import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.telemetry.Metrics;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * The connections of one event loop, and their timers. Confined to that loop unless stated
 * otherwise.
 */
final class LoopConnections {

  private final LoopShard shard;
  private final BufferLimiter limiter;
  private final Duration tick;
  private final InstantSource clock;
  private final ScheduledFuture<?> tickTask;
  private final List<GatewayConnection> connections = new ArrayList<>();
  private volatile long outboxBytes;

  LoopConnections(
      EventLoop loop,
      Duration tick,
      InstantSource clock,
      Metrics metrics,
      BackgroundJob job,
      ByteBudget buffers,
      IntSupplier loopCount) {
    this.shard = new LoopShard(loop, clock, metrics);
    this.limiter = new BufferLimiter(buffers, loopCount, connections, shard);
    this.tick = tick;
    this.clock = clock;
    this.tickTask =
        loop.scheduleWithFixedDelay(
            job.guard(this::tick), tick.toMillis(), tick.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Thread-safe. */
  LoopShard shard() {
    return shard;
  }

  BufferGrowth growth() {
    return limiter.growth();
  }

  /** Returns the interval between ticks. A stalled loop does not make up for missed ticks. */
  Duration tickPeriod() {
    return tick;
  }

  /** Returns the bytes in all write queues as of the last tick. Thread-safe. */
  long outboxBytes() {
    return outboxBytes;
  }

  void add(GatewayConnection connection) {
    connection.setIndex(connections.size());
    connections.add(connection);
  }

  void remove(GatewayConnection connection) {
    GatewayConnection last = connections.removeLast();
    if (last != connection) {
      connections.set(connection.index(), last);
      last.setIndex(connection.index());
    }
  }

  /** Runs an action, which may close the connection, for each one. Thread-safe. */
  CompletableFuture<Void> forEachOnLoop(Consumer<? super GatewayConnection> action) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    shard.execute(
        () -> {
          try {
            for (int i = connections.size() - 1; i >= 0; i--) {
              action.accept(connections.get(i));
            }
          } finally {
            done.complete(null);
          }
        });
    return done;
  }

  /** Sends deferred frames and runs the timers of all connections once. */
  void tick() {
    shard.tick();
    long now = System.nanoTime();
    Instant time = clock.instant();
    long bytes = 0;
    for (int i = connections.size() - 1; i >= 0; i--) {
      GatewayConnection connection = connections.get(i);
      connection.tick(now, time);
      bytes += connection.outboxBytes();
    }
    outboxBytes = bytes;
    limiter.tick();
  }

  /** Stops the timers. Thread-safe. */
  void stop() {
    tickTask.cancel(false);
  }
}
