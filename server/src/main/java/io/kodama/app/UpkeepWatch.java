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

/** Gathers what an operator looks after. Any thread; does not block. */
final class UpkeepWatch implements Supplier<Upkeep> {

  private final Config config;
  private final @Nullable CertificateRenewal certificate;
  private final BackupWatch backups;

  /**
   * @param certificate of the port; null when it speaks no TLS
   * @param nightly those that this server makes itself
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

  /** Of a cluster's process only the key is there: its database has a disk of its own. */
  private Upkeep.Disk disk() {
    DataDisk disk = DataDisk.of(config.dataDir());
    return new Upkeep.Disk(disk.freeBytes(), disk.totalBytes());
  }
}
