package io.kodama.verify.fault;

import java.time.Duration;
import java.util.Set;

/** Locks the messages table for five seconds, blocking all reads and writes. */
record DbSlow() implements Fault {

  private static final Duration LOCKED = Duration.ofSeconds(5);

  @Override
  public String target() {
    return "postgres";
  }

  @Override
  public Set<String> touches() {
    return Set.of("postgres");
  }

  @Override
  public Duration lasts() {
    return Duration.ZERO;
  }

  @Override
  public void begin(Site site) {
    site.cluster()
        .postgres()
        .sql(
            "begin; lock table messages in access exclusive mode; select pg_sleep(%d); commit"
                .formatted(LOCKED.toSeconds()),
            Duration.ofSeconds(30));
  }
}
