package io.kodama.app;

import io.kodama.app.backup.BackupSettings;
import io.kodama.app.backup.NightlyBackups;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.operations.MaintenanceStatus;
import io.kodama.platform.runtime.DiskSpace;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.tls.CertificateReloader;
import java.nio.file.Path;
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

  private final Config config;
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
      Metrics metrics,
      Lifecycle lifecycle) {
    this.config = config;
    this.certificate = certificate;
    Path folder = config.get(BackupSettings.GROUP).dir();
    backups =
        new BackupMonitor(
            config.get(BackupSettings.GROUP).s3().isPresent() && nightly.isPresent()
                ? nightly.get()::times
                : () -> BackupMonitor.backupTimesIn(folder));
    if (nightly.isPresent() || !folder.toString().isEmpty()) {
      lifecycle.onStop("the backup monitor", backups::close);
      backups.start(metrics);
    }
    if (certificate != null) {
      metrics.register(CERTIFICATE_EXPIRY, () -> certificate.expiresAt().getEpochSecond());
    }
  }

  @Override
  public MaintenanceStatus get() {
    return new MaintenanceStatus(
        config.composition() == Composition.EMBEDDED ? disk() : null,
        certificate == null ? null : certificate.expiresAt(),
        certificate == null ? null : certificate.overdueAt(),
        backups.newest().orElse(null),
        backups.oldest().orElse(null));
  }

  /**
   * Embedded mode only. A cluster node keeps only its key there, and its database has a separate
   * disk.
   */
  private MaintenanceStatus.Disk disk() {
    DiskSpace disk = DiskSpace.of(config.dataDir());
    return new MaintenanceStatus.Disk(disk.freeBytes(), disk.totalBytes());
  }
}
