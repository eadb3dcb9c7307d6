package io.kodama.feature.threads;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.core.store.postgres.OutdatedThreads;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.jobs.Job;
import java.time.Duration;

/** Followed threads and their read positions. */
public record ThreadsFeature(CoreServices core) implements Feature {

  private static final Job JOB =
      Job.delayed("thread-counts", Duration.ofMinutes(1)).skipping(TextKey.SKIPPED_THREAD_COUNTS);

  @Override
  public void start() {
    if (core.hasRole(ServerRole.WORKER)) {
      ItemGuard guard = core.jobs().deferringGuard(JOB, core.database());
      core.jobs().schedule(JOB, new OutdatedThreads(core.database(), guard)::recountIdle);
    }
  }

  @Override
  public void registerRoutes(ApiContext api) {
    api.add(new ThreadRoutes(core.stores(), api.access(), api.limits(), api.roomChanges()));
  }
}
