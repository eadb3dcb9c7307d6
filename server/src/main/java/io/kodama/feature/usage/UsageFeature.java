package io.kodama.feature.usage;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.core.feature.UserDataExport;
import io.kodama.feature.attachments.AttachmentsFeature;
import io.kodama.model.UserId;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.runtime.StartupException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Daily usage statistics. A background job records them, so sending a message costs nothing extra.
 */
@DependsOn(AttachmentsFeature.class)
public final class UsageFeature implements Feature {

  private static final Job JOB =
      Job.delayed("usage-statistics", Duration.ofMinutes(10)).skipping(TextKey.SKIPPED_USAGE);

  /** A larger backlog, as after an import, takes several runs in a row. */
  private static final int MAX_MESSAGES_PER_RUN = 200_000;

  private final CoreServices core;
  private volatile @Nullable ScheduledJob job;

  public UsageFeature(CoreServices core) {
    this.core = core;
  }

  @Override
  public void start() throws StartupException {
    if (core.hasRole(ServerRole.API)) {
      UsageRecorder recorder = recorder();
      ItemGuard guard = core.jobs().guard(JOB, core.database());
      job = core.jobs().inBatches(JOB, () -> !recorder.update(MAX_MESSAGES_PER_RUN, guard));
    }
  }

  @Override
  public void registerRoutes(ApiContext api) throws StartupException {
    api.add(new UsageRoutes(store(), recorder(), this::wakeJob, core.clock()));
  }

  private void wakeJob() {
    Optional.ofNullable(job).ifPresent(ScheduledJob::wake);
  }

  @Override
  public void exportUserData(UserId user, UserDataExport export) {
    List<String> days = store().listActiveDays(user);
    if (!days.isEmpty()) {
      export.addField("usage.json", "active_days", days);
    }
  }

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(UsageStore.ERASE_USER);
  }

  @Override
  public List<Sql> expiryStatements() {
    return UsageStore.EXPIRE;
  }

  private UsageStore store() {
    return new UsageStore(core.database());
  }

  private UsageRecorder recorder() throws StartupException {
    return new UsageRecorder(store(), core.adapters().presence(), core.clock());
  }
}
