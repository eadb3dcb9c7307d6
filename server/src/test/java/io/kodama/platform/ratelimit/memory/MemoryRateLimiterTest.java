package io.kodama.platform.ratelimit.memory;

import io.kodama.platform.ratelimit.RateLimiter;
import io.kodama.platform.ratelimit.RateLimiterContractTest;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

class MemoryRateLimiterTest extends RateLimiterContractTest {

  private final AtomicLong nanos = new AtomicLong();
  private final RateLimiter limiter = new MemoryRateLimiter(nanos::get);

  @Override
  protected RateLimiter limiter() {
    return limiter;
  }

  @Override
  protected void elapse(String key, Duration time) {
    nanos.addAndGet(time.toNanos());
  }
}
