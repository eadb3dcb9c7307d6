/**
 * The job runner for all periodic and queued work outside the message path. Start with {@link
 * io.kodama.platform.jobs.JobRunner}.
 */
@NullMarked
package io.kodama.platform.jobs;

import org.jspecify.annotations.NullMarked;
