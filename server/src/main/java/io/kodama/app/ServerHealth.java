package io.kodama.app;

import io.kodama.core.feature.CoreServices;
import io.kodama.core.uploads.UploadSettings;
import io.kodama.feature.health.ClockSkewProbe;
import io.kodama.feature.health.HealthCheck;
import io.kodama.feature.health.HealthFeature;
import io.kodama.feature.health.HealthProbe;
import io.kodama.feature.health.HealthProbes;
import io.kodama.feature.health.HealthProblem;
import io.kodama.feature.health.SkippedItemsProbe;
import io.kodama.feature.health.Symptom;
import io.kodama.feature.integrations.IntegrationsFeature;
import io.kodama.feature.integrations.outgoing.OutgoingWebhookStore;
import io.kodama.feature.ldap.LdapFeature;
import io.kodama.feature.ldap.SyncReport;
import io.kodama.feature.mailbox.MailboxFeature;
import io.kodama.feature.models.ModelsFeature;
import io.kodama.feature.search.SearchFeature;
import io.kodama.feature.signin.SignInFeature;
import io.kodama.feature.signin.oidc.OpenIdProviderConfig;
import io.kodama.feature.signin.oidc.OpenIdProviderSettings;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.jobs.Backlog;
import io.kodama.platform.jobs.JobStatus;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.jobs.SkippedItemStore;
import io.kodama.platform.mail.MailSettings;
import io.kodama.platform.mail.smtp.SmtpMailTransport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the health checks to the components of a running server. */
record ServerHealth(CoreServices core, Features features, MaintenanceMonitor maintenance) {

  private static final Logger LOG = LoggerFactory.getLogger(ServerHealth.class);

  /** All dependencies have just responded, so this only needs to cover one round of checks. */
  private static final Duration READINESS_TIMEOUT = Duration.ofSeconds(10);

  void start(ServerPorts ports) {
    Map<HealthCheck, HealthProbe> probes = maintenance.probes();
    probes.putAll(ports.startMonitoring(core.jobs()));
    probes.put(HealthCheck.CLOCK, new ClockSkewProbe(core.clock()));
    probes.put(HealthCheck.JOBS, (now, previous) -> HealthProbes.jobs(jobs()).run(now, previous));
    if (core.hasRole(ServerRole.API)) {
      probes.put(
          HealthCheck.SKIPPED_ITEMS, new SkippedItemsProbe(new SkippedItemStore(core.database())));
      probes.put(HealthCheck.API_KEYS, HealthProbes.apiKeys(core.newApiKeyService()::list));
      if (core.config().composition() != Composition.EMBEDDED) {
        probes.put(HealthCheck.REQUIREMENTS, new RequirementsProbe(core.config(), ports));
      }
      probes.put(
          HealthCheck.SEARCH,
          (_, _) ->
              search()
                  .or(
                      () ->
                          HealthProbes.searchIndexSize(
                              features.get(SearchFeature.class).indexedMessages())));
      probes.put(HealthCheck.DIRECTORY, (_, _) -> directory());
      probes.put(
          HealthCheck.SSO_LOGOUT,
          new LogoutProbe(this::providerIds, features.get(SignInFeature.class).logoutResults()));
      Supplier<Optional<HealthProbe>> email =
          core.settings()
              .derive(
                  MailSettings.GROUP,
                  mail ->
                      mail.map(SmtpMailTransport::new)
                          .map(smtp -> HealthProbes.email(smtp::testConnection, this::emailQueue)));
      probes.put(
          HealthCheck.EMAIL,
          (now, previous) -> email.get().flatMap(probe -> probe.run(now, previous)));
      probes.put(
          HealthCheck.CONFIG,
          HealthProbes.storedSettings(() -> core.settings().current().problems()));
      probes.put(
          HealthCheck.SCANNER,
          HealthProbes.scanner(core.settings().supplier(UploadSettings.GROUP)));
      probes.put(
          HealthCheck.MODEL,
          (_, _) ->
              features
                  .get(ModelsFeature.class)
                  .problem()
                  .map(cause -> new Symptom(HealthProblem.MODEL_FAILING, "", cause)));
      probes.put(
          HealthCheck.MAILBOX,
          (_, _) ->
              features
                  .get(MailboxFeature.class)
                  .problem()
                  .map(cause -> new Symptom(HealthProblem.MAILBOX_FAILING, "", cause)));
      OutgoingWebhookStore webhooks = features.get(IntegrationsFeature.class).outgoingWebhooks();
      if (webhooks.backend() != null) {
        probes.put(
            HealthCheck.BACKEND_WEBHOOK,
            (now, _) -> {
              OutgoingWebhookStore.BackendDelay delay = webhooks.backendDelay();
              return HealthProbes.backendWebhook(delay.oldest(), delay.error(), now);
            });
      }
    }
    features.get(HealthFeature.class).startChecks(probes);
  }

  /** Omits the jobs whose failure another check reports. */
  private List<JobStatus> jobs() {
    String reported =
        search().isPresent()
            ? "nightly-backups|backup-monitor|search-.*"
            : "nightly-backups|backup-monitor";
    return core.jobs().all().stream()
        .map(ScheduledJob::status)
        .filter(status -> !status.job().name().matches(reported))
        .toList();
  }

  private List<String> providerIds() {
    return core.settings().get(OpenIdProviderSettings.GROUP).stream()
        .map(OpenIdProviderConfig::id)
        .toList();
  }

  private Backlog emailQueue() {
    return core.jobs()
        .find("email-delivery")
        .map(job -> job.status().backlog())
        .orElse(Backlog.EMPTY);
  }

  private Optional<Symptom> search() {
    return features
        .get(SearchFeature.class)
        .problem()
        .map(cause -> new Symptom(HealthProblem.SEARCH_UNAVAILABLE, "", cause));
  }

  private Optional<Symptom> directory() {
    return features
        .get(LdapFeature.class)
        .lastSync()
        .filter(report -> report.state() != SyncReport.State.DONE)
        .map(
            report ->
                new Symptom(
                    report.state() == SyncReport.State.STOPPED
                        ? HealthProblem.DIRECTORY_SYNC_STOPPED
                        : HealthProblem.DIRECTORY_SYNC_FAILED,
                    "",
                    Objects.requireNonNullElse(report.error(), "")));
  }

  /** Waits until the readiness checks pass, and logs those that do not. */
  void awaitReady() {
    long deadline = System.nanoTime() + READINESS_TIMEOUT.toNanos();
    while (!pendingChecks().isEmpty() && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
    }
    List<String> pending = pendingChecks();
    if (!pending.isEmpty()) {
      LOG.warn("Started, but these dependencies are not ready yet: {}", pending);
    }
  }

  /**
   * Returns the failing checks that may recover soon. A full disk has already been logged, and
   * waiting does not free space.
   */
  private List<String> pendingChecks() {
    return core.readiness().failing().stream()
        .filter(name -> !name.equals(DiskMonitor.CHECK_NAME))
        .toList();
  }
}
