package io.kodama.platform.redis;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The system clock and {@link RedisClients#COMMAND_TIMEOUT}. Tasks run on the I/O thread at
 * multiples of their period, so that those which are due together share a wake-up and a round trip.
 */
final class SystemRedisTiming implements RedisTiming {
  private final long originNanos = System.nanoTime();
  private volatile @Nullable ScheduledExecutorService timer;
  private volatile boolean closed;

  @Override
  public void onConnection(ScheduledExecutorService ioThread) {
    timer = ioThread;
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public Future<?> every(Duration period, Runnable task) {
    long nanos = period.toNanos();
    return Objects.requireNonNull(timer)
        .scheduleAtFixedRate(
            () -> {
              if (!closed) {
                task.run();
              }
            },
            nanos - (nanoTime() - originNanos) % nanos,
            nanos,
            TimeUnit.NANOSECONDS);
  }

  @Override
  public Duration commandTimeout() {
    return RedisClients.COMMAND_TIMEOUT;
  }

  @Override
  public void close() {
    closed = true;
  }
}
