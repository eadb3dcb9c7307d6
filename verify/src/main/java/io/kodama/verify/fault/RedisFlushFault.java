package io.kodama.verify.fault;

import java.time.Duration;
import java.util.Set;

/** Deletes all data in Redis without closing its connections. */
record RedisFlushFault() implements Fault {

  @Override
  public String target() {
    return "redis";
  }

  @Override
  public Set<String> affectedNodes() {
    return Set.of("redis");
  }

  @Override
  public Duration duration() {
    return Duration.ZERO;
  }

  @Override
  public void inject(FaultEnvironment site) {
    site.cluster().redis().flush();
  }
}
