package io.kodama.platform.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.platform.db.Sql;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class JobLeaseIT {

  @AutoClose private final ChatDatabase database = TestPostgres.migrated();
  private final AtomicLong nanos = new AtomicLong();

  private JobLease startProcess(Duration interval) {
    JobLease lease = new JobLease(database, Job.of("leased", interval), nanos::get);
    assertThat(lease.mayRun()).as("the first run").isTrue();
    return lease;
  }

  @Test
  void shouldRunInOneProcessUntilItsLeaseExpires() {
    JobLease holder = startProcess(Duration.ofDays(1));
    JobLease other = startProcess(Duration.ofMillis(200));
    assertThat(holder.mayRun()).isTrue();
    assertThat(other.mayRun()).isFalse();

    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
    assertThat(other.mayRun()).as("once a minute").isTrue();
    assertThat(other.mayRun()).isFalse();

    database.write(Sql.parse("UPDATE job_leases SET expires_at = '-infinity'")).update();
    assertThat(other.mayRun()).as("before the next check").isFalse();
    nanos.addAndGet(Duration.ofSeconds(2).toNanos());
    assertThat(other.mayRun()).isTrue();

    database.write(Sql.parse("UPDATE job_leases SET expires_at = 'infinity'")).update();
    nanos.addAndGet(Duration.ofSeconds(2).toNanos());
    assertThat(other.mayRun()).as("a renewal").isTrue();
  }
}
