package io.kodama.platform.jobs;

import io.kodama.platform.telemetry.Metrics;
import java.time.InstantSource;

/** Job runners for tests. */
public final class TestJobs {

  private TestJobs() {}

  /**
   * Returns a runner that starts no thread, so that a job runs only in {@link ScheduledJob#runNow}.
   */
  public static JobRunner manual(Metrics metrics, InstantSource clock) {
    JobRunner jobs = new JobRunner(metrics, clock);
    jobs.close();
    return jobs;
  }

  /** Runs a job until it has no due work left, and fails the test if it throws. */
  public static void run(ScheduledJob job) {
    JobStatus status = job.runNow();
    if (status.failure() != null) {
      throw new AssertionError(status.job().name() + " failed", status.failure());
    }
  }
}
