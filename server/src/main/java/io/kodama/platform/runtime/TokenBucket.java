package io.kodama.platform.runtime;

import java.time.Duration;

/**
 * A token bucket rate limiter that starts full. Not thread-safe. Each call is given the current
 * {@link System#nanoTime}.
 */
public final class TokenBucket {

  private final double permitsPerNano;
  private final int burst;
  private double available;
  private long lastNanos;

  public TokenBucket(int permits, Duration per, int burst, long nowNanos) {
    this.permitsPerNano = permits / (double) per.toNanos();
    this.burst = burst;
    this.available = burst;
    this.lastNanos = nowNanos;
  }

  /** Acquires the permits if all of them are available. */
  public boolean tryAcquire(int permits, long nowNanos) {
    refill(nowNanos);
    if (available < permits) {
      return false;
    }
    available -= permits;
    return true;
  }

  /**
   * Returns the time until this many permits are available.
   *
   * @param permits from 1 to the burst size; more are never available at once
   */
  public Duration timeUntilAvailable(int permits, long nowNanos) {
    refill(nowNanos);
    return available >= permits
        ? Duration.ZERO
        : Duration.ofNanos((long) Math.ceil((permits - available) / permitsPerNano));
  }

  private void refill(long nowNanos) {
    long elapsed = nowNanos - lastNanos;
    if (elapsed > 0) {
      available = Math.min(burst, available + elapsed * permitsPerNano);
      lastNanos = nowNanos;
    }
  }
}
