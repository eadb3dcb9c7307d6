package io.kodama.verify.fault;

import java.time.Duration;
import java.util.Set;

/** Deletes all data in Redis without closing its connections. */
record RedisFlush() implements Fault {

  @Override
  public String target() {
    return "redis";
  }

  @Override
  public Set<String> touches() {
    return Set.of("redis");
  }

  @Override
  public Duration lasts() {
    return Duration.ZERO;
  }

  @Override
  public void begin(Site site) {
    site.cluster().redis().flush();
  }
}
