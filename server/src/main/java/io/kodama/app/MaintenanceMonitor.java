package io.kodama.app;

import io.kodama.app.backup.BackupSettings;
import io.kodama.app.backup.NightlyBackups;
import io.kodama.feature.health.Finding;
import io.kodama.feature.health.HealthCheck;
import io.kodama.feature.health.HealthProbe;
import io.kodama.feature.health.HealthProbes;
import io.kodama.feature.health.Symptom;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.operations.MaintenanceStatus;
import io.kodama.platform.runtime.DiskSpace;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.tls.CertificateReloader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects maintenance status: disk space, certificate expiry and backups. Thread-safe and
 * non-blocking.
 */
final class MaintenanceMonitor implements Supplier<MaintenanceStatus> {

  private static final Meter.Gauge CERTIFICATE_EXPIRY =
      new Meter.Gauge(
          "kodama.certificate.end.timestamp.seconds",
          "Expiry time of the server's TLS certificate, in seconds since the Unix epoch");

  /** The time that a new server gets for its first nightly backup. */
  private static final Duration FIRST_BACKUP_TIME = Duration.ofHours(12);

  private final Config config;
  private final DiskMonitor disk;
  private final Optional<NightlyBackups> nightly;
  private final Instant startedAt;
  private final @Nullable CertificateReloader certificate;
  private final BackupMonitor backups;

  /**
   * @param certificate the port's certificate, or null without TLS
   * @param nightly the backups that this server creates itself
   */
  MaintenanceMonitor(
      Config config,
      @Nullable CertificateReloader certificate,
      Optional<NightlyBackups> nightly,
      DiskMonitor disk,
      Instant startedAt,
      Metrics metrics,
      JobRunner jobs) {
    this.disk = disk;
    this.nightly = nightly;
    this.startedAt = startedAt;
    this.config = config;
    this.certificate = certificate;
    Path folder = config.get(BackupSettings.GROUP).dir();
    backups =
        new BackupMonitor(
            config.get(BackupSettings.GROUP).s3().isPresent() && nightly.isPresent()
                ? nightly.get()::times
                : () -> BackupMonitor.backupTimesIn(folder));
    if (hasBackups()) {
      backups.start(metrics, jobs);
    }
    if (certificate != null) {
      metrics.register(CERTIFICATE_EXPIRY, () -> certificate.expiresAt().getEpochSecond());
    }
  }

  private boolean hasBackups() {
    return nightly.isPresent() || !config.get(BackupSettings.GROUP).dir().toString().isEmpty();
  }

  /** Returns a new map of the health checks for these resources. */
  Map<HealthCheck, HealthProbe> probes() {
    Map<HealthCheck, HealthProbe> probes = new EnumMap<>(HealthCheck.class);
    probes.put(
        HealthCheck.DISK,
        (now, previous) -> DiskMonitor.probe(config, disk.measure()).run(now, previous));
    if (hasBackups()) {
      probes.put(HealthCheck.BACKUP, this::checkBackups);
    }
    CertificateReloader tls = certificate;
    if (tls != null) {
      probes.put(
          HealthCheck.CERTIFICATE,
          (now, previous) ->
              HealthProbes.certificate(tls.overdueAt(), tls.expiresAt()).run(now, previous));
    }
    return probes;
  }

  private Optional<Symptom> checkBackups(Instant now, Optional<Finding> previous) {
    Instant firstDue =
        nightly.isPresent() || !backups.hasPolled() ? startedAt.plus(FIRST_BACKUP_TIME) : startedAt;
    return HealthProbes.backup(
            backups.newest(), nightly.flatMap(NightlyBackups::lastFailure), firstDue)
        .run(now, previous);
  }

  @Override
  public MaintenanceStatus get() {
    return new MaintenanceStatus(
        config.composition() != Composition.CLUSTER ? disk() : null,
        certificate == null ? null : certificate.expiresAt(),
        certificate == null ? null : certificate.overdueAt(),
        backups.newest().orElse(null),
        backups.oldest().orElse(null),
        nightly.isPresent() ? config.get(BackupSettings.GROUP).keep().toSeconds() : null);
  }

  /**
   * Single servers only. A cluster node keeps only its key there, and its database has a separate
   * disk.
   */
  private MaintenanceStatus.Disk disk() {
    DiskSpace space = disk.measure();
    return new MaintenanceStatus.Disk(space.freeBytes(), space.totalBytes());
  }
}
