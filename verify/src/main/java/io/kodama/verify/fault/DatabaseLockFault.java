package io.kodama.verify.fault;

import java.time.Duration;
import java.util.Set;

/** Locks the messages table for five seconds, blocking all reads and writes. */
record DatabaseLockFault() implements Fault {

  private static final Duration LOCK_DURATION = Duration.ofSeconds(5);

  @Override
  public String target() {
    return "postgres";
  }

  @Override
  public Set<String> affectedNodes() {
    return Set.of("postgres");
  }

  @Override
  public Duration duration() {
    return Duration.ZERO;
  }

  @Override
  public void inject(FaultEnvironment site) {
    site.cluster()
        .postgres()
        .sql(
            "begin; lock table messages in access exclusive mode; select pg_sleep(%d); commit"
                .formatted(LOCK_DURATION.toSeconds()),
            Duration.ofSeconds(30));
  }
}
