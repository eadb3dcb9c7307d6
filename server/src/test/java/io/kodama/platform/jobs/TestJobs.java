package io.kodama.platform.jobs;

import io.kodama.platform.telemetry.Metrics;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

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

  /** Returns a guard that processes every item and needs no database. */
  public static ItemGuard unguarded() {
    return skipping(_ -> false);
  }

  /** Returns a guard for which the items with matching keys have used up their attempts. */
  public static ItemGuard skipping(Predicate<String> isExhausted) {
    return new ItemGuard() {
      @Override
      public <T, X extends Exception> void run(
          List<T> items,
          Function<T, String> key,
          Handler<List<T>, X> work,
          Handler<List<T>, X> skip)
          throws X {
        if (items.stream().map(key).anyMatch(isExhausted)) {
          for (T item : items) {
            (isExhausted.test(key.apply(item)) ? skip : work).process(List.of(item));
          }
        } else if (!items.isEmpty()) {
          work.process(items);
        }
      }

      @Override
      public void reportSkipped(String key) {}
    };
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
