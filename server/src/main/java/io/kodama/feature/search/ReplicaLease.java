package io.kodama.feature.search;

import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.ScheduledJob;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this API server of a cluster keeps a search index. The lease only limits the cost
 * of indexing: results are correct with any number of indexes.
 */
record ReplicaLease(ReplicaStore store, SearchIndexManager local) {

  static final Job JOB = Job.delayed("search-lease", ReplicaStore.LEASE_TIME.dividedBy(3));
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaLease.class);

  /** Starts the index manager. An index on disk is used until it proves to be surplus. */
  ScheduledJob start(JobRunner jobs) {
    local.setEnabled(local.mayHaveFiles());
    ScheduledJob job = jobs.schedule(JOB, this::update);
    job.runNow();
    local.start(jobs);
    return job;
  }

  private void update() {
    if (local.isEnabled()) {
      store.renew(local.state());
      if (local.isOpen() && store.releaseIfSurplus()) {
        LOG.info("Deleting the search index, because enough other API servers have one");
        local.setEnabled(false);
      }
    } else if (store.acquireIfVacant()) {
      LOG.info("This API server now keeps a search index");
      local.setEnabled(true);
    }
  }

  /** Lets another server take over at once. Does not delay a shutdown during a database outage. */
  void release() {
    if (local.isEnabled() && store.database().pool().isReady()) {
      store.release();
    }
  }
}
