package io.kodama.app;

import io.kodama.app.backup.NightlyBackups;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.operations.Upkeep;
import io.kodama.platform.runtime.DataDisk;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.tls.CertificateRenewal;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects maintenance status: disk space, certificate expiry and backups. Thread-safe and
 * non-blocking.
 */
final class UpkeepWatch implements Supplier<Upkeep> {

  private final Config config;
  private final @Nullable CertificateRenewal certificate;
  private final BackupWatch backups;

  /**
   * @param certificate the port's certificate, or null without TLS
   * @param nightly the backups that this server creates itself
   */
  UpkeepWatch(
      Config config,
      @Nullable CertificateRenewal certificate,
      Optional<NightlyBackups> nightly,
      Metrics metrics,
      Lifecycle lifecycle) {
    this.config = config;
    this.certificate = certificate;
    Path folder = config.backup().dir();
    backups =
        new BackupWatch(
            config.backup().s3().isPresent() && nightly.isPresent()
                ? nightly.get()::times
                : () -> BackupWatch.in(folder));
    if (nightly.isPresent() || !folder.toString().isEmpty()) {
      lifecycle.onStop("the watch over backups", backups::close);
      backups.start(metrics);
    }
    if (certificate != null) {
      metrics.certificate(certificate, renewal -> renewal.end().getEpochSecond());
    }
  }

  @Override
  public Upkeep get() {
    return new Upkeep(
        config.composition() == Composition.EMBEDDED ? disk() : null,
        certificate == null ? null : certificate.end(),
        certificate == null ? null : certificate.overdueAt(),
        backups.newest().orElse(null),
        backups.oldest().orElse(null));
  }

  /**
   * Embedded mode only. A cluster node keeps only its key there, and its database has a separate
   * disk.
   */
  private Upkeep.Disk disk() {
    DataDisk disk = DataDisk.of(config.dataDir());
    return new Upkeep.Disk(disk.freeBytes(), disk.totalBytes());
  }
}
