package io.kodama.platform.redis;

import io.lettuce.core.RedisException;
import java.time.Duration;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits for a Redis that is still starting. */
record StartupRetry(LongSupplier nanoTime, LongConsumer parkNanos) {

  private static final Logger LOG = LoggerFactory.getLogger(StartupRetry.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration DELAY = Duration.ofMillis(250);

  /**
   * The timeout starts after the first attempt, which loads the client's classes and is very slow
   * in a container with a small CPU share.
   */
  <T> T connect(Supplier<T> attempt) {
    try {
      return attempt.get();
    } catch (RedisException _) {
      LOG.info("Waiting for Redis");
    }
    long deadline = nanoTime.getAsLong() + TIMEOUT.toNanos();
    while (true) {
      parkNanos.accept(DELAY.toNanos());
      try {
        return attempt.get();
      } catch (RedisException e) {
        if (nanoTime.getAsLong() - deadline >= 0 || Thread.currentThread().isInterrupted()) {
          throw e;
        }
      }
    }
  }
}
