package io.kodama.platform.redis;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The system clock, one timer thread, and {@link RedisClients#COMMAND_TIMEOUT}. */
final class SystemRedisTiming implements RedisTiming {

  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(
          1, Thread.ofPlatform().daemon().name("kodama-redis-timer").factory());

  SystemRedisTiming() {
    timer.setRemoveOnCancelPolicy(true);
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public Future<?> every(Duration period, Runnable task) {
    long millis = period.toMillis();
    return timer.scheduleAtFixedRate(task, millis, millis, TimeUnit.MILLISECONDS);
  }

  @Override
  public Duration commandTimeout() {
    return RedisClients.COMMAND_TIMEOUT;
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
