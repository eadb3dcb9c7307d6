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
          "Messages stored in one transaction; PostgreSQL gains little past a few hundred, and"
              + " latency grows. At least 4000 where new messages go to Cassandra.");
  private static final Setting<Integer> PREFETCH_FRAMES =
      GROUP.add(
          "worker.prefetch-frames",
          "32",
          integer(1, 1000),
          "Frames that RabbitMQ hands over ahead, for each partition; enough to fill the next batch"
              + " while one commits. The same for every worker: RabbitMQ keeps the order of frames"
              + " that come back only then. At least 400 where new messages go to Cassandra.");
  private static final Setting<Duration> HEARTBEAT =
      GROUP.add(
          "worker.heartbeat",
          "1s",
          duration("200ms", "1m"),
          "How often a worker says that it lives; silent for three times as long, its partitions go"
              + " to others.");

  private WorkerSettings() {}

  private static WorkerConfig read(SettingValues v) {
    WorkerConfig worker =
        new WorkerConfig(v.get(BATCH_DRAFTS), v.get(PREFETCH_FRAMES), v.get(HEARTBEAT));
    return v.get(CassandraSettings.GROUP).filter(CassandraConfig::takesNew).isPresent()
        ? worker.forCassandra()
        : worker;
  }
}
