package io.kodama.verify.fault;

import java.time.Duration;
import java.util.Set;

/** Terminates every PostgreSQL connection, including those in a transaction. */
record DatabaseDisconnectFault() implements Fault {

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
            "select count(pg_terminate_backend(pid)) from pg_stat_activity"
                + " where backend_type = 'client backend' and pid <> pg_backend_pid()",
            Duration.ofSeconds(10));
  }
}
