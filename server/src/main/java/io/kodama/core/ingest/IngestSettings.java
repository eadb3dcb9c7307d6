package io.kodama.core.ingest;

import static io.kodama.platform.config.SettingType.bytes;
import static io.kodama.platform.config.SettingType.duration;
import static io.kodama.platform.config.SettingType.integer;

import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;
import java.time.Duration;

/** Settings for the ingest log. */
public final class IngestSettings {

  public static final SettingsGroup<IngestConfig> GROUP = new SettingsGroup<>(IngestSettings::read);

  private static final Setting<Integer> PARTITIONS =
      GROUP.add(
          "ingest.partitions",
          "8",
          integer(1, 256),
          "Number of ingest queues that rooms are distributed across, which is also the maximum"
              + " number of workers that can share the load. Do not change it while messages are"
              + " queued: that would break the order within rooms.");
  private static final Setting<Integer> WINDOW_DRAFTS =
      GROUP.add(
          "ingest.window-drafts",
          "20000",
          integer(100, 10_000_000),
          "Maximum number of messages per partition that can wait for an acknowledgment in this"
              + " process. Above it, senders receive `busy`.");
  private static final Setting<Integer> WINDOW_BYTES =
      GROUP.add(
          "ingest.window-bytes",
          "32MiB",
          bytes("1MiB", "1GiB"),
          "Maximum total size of the messages per partition that can wait for an acknowledgment in"
              + " this process. It limits the memory that they use.");
  private static final Setting<Integer> FRAME_DRAFTS =
      GROUP.add(
          "ingest.frame-drafts",
          "500",
          integer(1, 10_000),
          "Maximum number of messages in one frame published to RabbitMQ. Larger values do not"
              + " increase throughput and make each worker step slower.");
  private static final Setting<Integer> FRAME_BYTES =
      GROUP.add(
          "ingest.frame-bytes",
          "256KiB",
          bytes("16KiB", "16MiB"),
          "Size at which a frame for RabbitMQ is closed and published. RabbitMQ slows down with"
              + " large messages.");
  private static final Setting<Duration> RECEIPT_TIMEOUT =
      GROUP.add(
          "ingest.receipt-timeout",
          "10s",
          duration("1s", "2m"),
          "How long to wait for the ingest queue to confirm a message before returning `busy`. The"
              + " sender can safely retry with the same client_id.");

  private IngestSettings() {}

  private static IngestConfig read(SettingValues v) {
    return new IngestConfig(
        v.get(PARTITIONS),
        v.get(WINDOW_DRAFTS),
        v.get(WINDOW_BYTES),
        v.get(FRAME_DRAFTS),
        v.get(FRAME_BYTES),
        v.get(RECEIPT_TIMEOUT));
  }
}
