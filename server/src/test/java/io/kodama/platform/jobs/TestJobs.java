package io.kodama.platform.jobs;

import io.kodama.platform.telemetry.Metrics;
import java.time.InstantSource;

/** Job runners for tests. */
public final class TestJobs {

  private static final Metrics UNUSED = new Metrics();

  private TestJobs() {}

  public static JobRunner manual(InstantSource clock) {
    return manual(UNUSED, clock);
  }

  /** Returns a runner that the caller closes. */
  public static JobRunner running(InstantSource clock) {
    return new JobRunner(UNUSED, clock);
  }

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

  /** Starts the due items of a queue without waiting for them. */
  public static void dispatch(ScheduledJob job) {
    try {
      long before;
      do {
        before = job.work.startTimes().count();
        job.work.run(job);
      } while (job.work.startTimes().count() != before);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  /** Interrupts the items in progress, as a shutdown does after its timeout. */
  public static void interrupt(ScheduledJob job) throws InterruptedException {
    job.work.stop(System.nanoTime());
  }
}
