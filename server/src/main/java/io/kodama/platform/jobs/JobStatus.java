package io.kodama.platform.jobs;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The state of a job in this process.
 *
 * @param failure the error of the last run, or null if it succeeded. It may quote user data.
 * @param stuck whether the job has been failing or hanging for 15 minutes, or for 12 hours if it is
 *     long-running
 */
public record JobStatus(
    Job job,
    @Nullable Instant lastSuccess,
    @Nullable Throwable failure,
    boolean stuck,
    Backlog backlog) {}
