package io.kodama.verify.fault;

import java.time.Duration;
import java.util.Set;

/** Terminates every PostgreSQL connection, including those in a transaction. */
record DbCut() implements Fault {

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
            "select count(pg_terminate_backend(pid)) from pg_stat_activity"
                + " where backend_type = 'client backend' and pid <> pg_backend_pid()",
            Duration.ofSeconds(10));
  }
}
