package io.kodama.feature.attachments;

import io.kodama.feature.attachments.StorageUsageStore.Usage;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.runtime.PeriodicTask;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Periodically aggregates storage usage and exposes it as metrics. Several instances can run
 * concurrently.
 */
final class StorageUsageAggregator implements AutoCloseable {

  private static final Meter.Gauge FILES =
      new Meter.Gauge("kodama.files.stored", "Number of files stored on the server");
  private static final Meter.Gauge BYTES =
      new Meter.Gauge(
          "kodama.files.stored.bytes", "Total size of stored files in bytes, excluding thumbnails");
  private static final Meter.Gauge QUOTA =
      new Meter.Gauge(
          "kodama.files.quota.bytes", "Storage quota of the server in bytes; 0 means unlimited");

  private static final Duration INTERVAL = Duration.ofSeconds(5);

  private final StorageUsageStore usage;
  private final Supplier<TeamConfig> rules;
  private final PeriodicTask task = new PeriodicTask("file-tally", INTERVAL, this::aggregate);
  private volatile @Nullable Usage total;
  private volatile long quota;

  /**
   * @param rules supplies the current server settings
   */
  StorageUsageAggregator(StorageUsageStore usage, Supplier<TeamConfig> rules) {
    this.usage = usage;
    this.rules = rules;
  }

  void start(Metrics metrics) {
    metrics.register(FILES, () -> total == null ? Double.NaN : total.files());
    metrics.register(BYTES, () -> total == null ? Double.NaN : total.bytes());
    metrics.register(QUOTA, () -> quota);
    task.start();
  }

  private void aggregate() {
    usage.aggregate();
    quota = rules.get().fileQuota();
    total = usage.totalUsage();
  }

  @Override
  public void close() {
    task.close();
  }
}
