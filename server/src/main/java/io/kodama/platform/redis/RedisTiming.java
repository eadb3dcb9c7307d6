package io.kodama.platform.redis;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;

/**
 * The clock, scheduler and command timeout of one {@link RedisClients} and of the adapters that use
 * it. Tests supply an implementation that they control. Thread-safe.
 */
interface RedisTiming extends AutoCloseable {

  /** Returns the monotonic time, like {@link System#nanoTime}. */
  long nanoTime();

  /** Receives the I/O thread of each new connection. The first call precedes {@link #every}. */
  default void onConnection(ScheduledExecutorService ioThread) {}

  /** Runs a task periodically until the returned future is cancelled. Tasks never overlap. */
  Future<?> every(Duration period, Runnable task);

  /** Returns the timeout for a command that is sent now. */
  Duration commandTimeout();

  /** Cancels all periodic tasks. */
  @Override
  void close();
}
