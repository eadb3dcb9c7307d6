package io.kodama.feature.health;

import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.mail.MailSettings;
import io.kodama.platform.mail.smtp.SmtpMailTransport;
import io.kodama.platform.runtime.StartupException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Health checks. Every process runs them, and those with the API role notify administrators. */
public final class HealthFeature implements Feature {

  private final CoreServices core;
  private final HealthMonitor monitor;
  private @Nullable IncidentTracker incidents;

  public HealthFeature(CoreServices core) {
    this.core = core;
    this.monitor = new HealthMonitor(core.config().serverName(), core.database(), core.clock());
  }

  @Override
  public void start() throws StartupException {
    Config config = core.config();
    if (!core.hasRole(ServerRole.API) || !config.get(HealthSettings.GROUP)) {
      return;
    }
    FullDiskMarker fullDisk = new FullDiskMarker(config.dataDir(), config.serverName());
    Supplier<Optional<HealthMailer>> mailer =
        core.settings()
            .derive(
                MailSettings.GROUP,
                mail ->
                    mail.map(SmtpMailTransport::new)
                        .map(
                            smtp ->
                                new HealthMailer(
                                    smtp, config.http().publicUrl().orElseThrow(), fullDisk)));
    NoticePoster poster =
        new NoticePoster(
            core.stores(),
            core.adapters().ingest(),
            new RoomChangePublisher(core.adapters().delivery(), core.stores().sendingRules()),
            core.ids(),
            core.clock());
    incidents = new IncidentTracker(fullDisk, mailer);
    core.jobs()
        .process(
            NoticeQueue.JOB, core.database(), new NoticeQueue(core.database(), poster, mailer));
  }

  /** Starts the checks that apply to this process. Call it when all their subjects have started. */
  public void startChecks(Map<HealthCheck, HealthProbe> probes) {
    probes.keySet().forEach(check -> monitor.register(core.metrics(), check));
    core.jobs().schedule(HealthMonitor.JOB, () -> monitor.run(probes, incidents));
  }

  /** Runs the checks without waiting for their interval. Does not block. */
  public static void checkSoon(JobRunner jobs) {
    jobs.find(HealthMonitor.JOB.name()).ifPresent(ScheduledJob::wake);
  }

  @Override
  public void registerRoutes(ApiContext api) {
    api.add(new HealthRoutes(monitor));
  }

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(NoticeQueue.ERASE_USER);
  }
}
