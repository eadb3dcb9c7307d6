package io.kodama.platform.jobs;

import io.kodama.model.i18n.TextKey;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a background job. Declare it as a constant, and describe it in
 * docs/reference/jobs.md.
 *
 * @param interval from the end of one run to the start of the next
 * @param failureLabel the job's label value in {@code kodama_job_failures_total}
 * @param skipEffect explains to administrators what it means that the job has skipped an item
 */
public record Job(
    String name,
    Duration interval,
    String failureLabel,
    Set<Option> options,
    @Nullable TextKey skipEffect) {

  /** Changes how a job is scheduled. */
  public enum Option {
    /** The first run starts after one interval. */
    DELAYED,
    /**
     * Runs start at multiples of the interval on the wall clock, so that processes agree on them.
     */
    ALIGNED,
    /** Slow runs extend the interval, so that the job is active for at most a fifth of the time. */
    THROTTLED,
    /**
     * In a cluster, normally only one process runs the job. This saves work, but does not exclude
     * concurrent runs.
     */
    LEASED,
    /**
     * A run may take hours. It gets a platform thread, which leaves the carrier threads to users.
     */
    LONG_RUNNING
  }

  public static Job of(String name, Duration interval, Option... options) {
    return new Job(name, interval, name, Set.of(options), null);
  }

  public static Job delayed(String name, Duration interval) {
    return of(name, interval, Option.DELAYED);
  }

  /** Keeps the name under which a release counted this job's failures. */
  public Job formerly(String label) {
    return new Job(name, interval, label, options, skipEffect);
  }

  /** Declares that the job processes items through an {@link ItemGuard} or a {@link WorkQueue}. */
  public Job skipping(TextKey effect) {
    return new Job(name, interval, failureLabel, options, effect);
  }

  public Job withInterval(Duration configured) {
    return new Job(name, configured, failureLabel, options, skipEffect);
  }
}
