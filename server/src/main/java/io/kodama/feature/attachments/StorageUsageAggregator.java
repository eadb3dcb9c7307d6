package io.kodama.feature.attachments;

import io.kodama.feature.attachments.StorageUsageStore.Usage;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.runtime.ChangeSignal;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Periodically aggregates storage usage and exposes it as metrics. Several instances can run
 * concurrently.
 */
final class StorageUsageAggregator {

  private static final Meter.Gauge FILES =
      new Meter.Gauge("kodama.files.stored", "Number of files stored on the server");
  private static final Meter.Gauge BYTES =
      new Meter.Gauge(
          "kodama.files.stored.bytes", "Total size of stored files in bytes, excluding thumbnails");
  private static final Meter.Gauge QUOTA =
      new Meter.Gauge(
          "kodama.files.quota.bytes", "Storage quota of the server in bytes; 0 means unlimited");

  private static final Job JOB =
      Job.of("storage-usage", Duration.ofSeconds(5)).formerly("file-tally");

  private final StorageUsageStore usage;
  private final Supplier<TeamConfig> rules;
  private volatile @Nullable Usage total;
  private volatile long quota;

  /**
   * @param rules supplies the current server settings
   */
  StorageUsageAggregator(StorageUsageStore usage, Supplier<TeamConfig> rules) {
    this.usage = usage;
    this.rules = rules;
  }

  void start(Metrics metrics, JobRunner jobs, ChangeSignal changes) {
    metrics.register(FILES, () -> total == null ? Double.NaN : total.files());
    metrics.register(BYTES, () -> total == null ? Double.NaN : total.bytes());
    metrics.register(QUOTA, () -> quota);
    jobs.onChange(JOB, changes, this::aggregate);
  }

  private void aggregate() {
    usage.aggregate();
    quota = rules.get().fileQuota();
    total = usage.totalUsage();
  }
}
