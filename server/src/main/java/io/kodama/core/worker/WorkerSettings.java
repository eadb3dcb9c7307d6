package io.kodama.core.worker;

import static io.kodama.platform.config.SettingType.duration;
import static io.kodama.platform.config.SettingType.integer;

import io.kodama.core.store.CassandraConfig;
import io.kodama.core.store.CassandraSettings;
import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;
import java.time.Duration;

/** Settings for the worker. */
public final class WorkerSettings {

  public static final SettingsGroup<WorkerConfig> GROUP = new SettingsGroup<>(WorkerSettings::read);

  private static final Setting<Integer> BATCH_DRAFTS =
      GROUP.add(
          "worker.batch-drafts",
          "500",
          integer(1, 10_000),
          "Maximum number of messages stored in one transaction. Above a few hundred, PostgreSQL"
              + " gains little throughput and latency grows. At least 4000 is used when new"
              + " messages go to Cassandra.");
  private static final Setting<Integer> PREFETCH_FRAMES =
      GROUP.add(
          "worker.prefetch-frames",
          "32",
          integer(1, 1000),
          "Number of frames per partition that a worker prefetches from RabbitMQ, to fill the next"
              + " batch while one commits. Use the same value on all workers: only then does"
              + " RabbitMQ preserve the order of redelivered frames. At least 400 is used when new"
              + " messages go to Cassandra.");
  private static final Setting<Duration> HEARTBEAT =
      GROUP.add(
          "worker.heartbeat",
          "1s",
          duration("200ms", "1m"),
          "Interval between a worker's heartbeats. After three missed heartbeats, its partitions"
              + " move to other workers.");

  private WorkerSettings() {}

  private static WorkerConfig read(SettingValues v) {
    WorkerConfig worker =
        new WorkerConfig(v.get(BATCH_DRAFTS), v.get(PREFETCH_FRAMES), v.get(HEARTBEAT));
    return v.get(CassandraSettings.GROUP).filter(CassandraConfig::takesNew).isPresent()
        ? worker.forCassandra()
        : worker;
  }
}
