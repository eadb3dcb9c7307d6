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
          "Queues that the rooms are spread over, and the most workers that can share the load."
              + " Fixed once messages were sent: another number would break the order within"
              + " rooms.");
  private static final Setting<Integer> WINDOW_DRAFTS =
      GROUP.add(
          "ingest.window-drafts",
          "20000",
          integer(100, 10_000_000),
          "Messages of one partition waiting for their ack in this process; past it senders hear"
              + " `busy`.");
  private static final Setting<Integer> WINDOW_BYTES =
      GROUP.add(
          "ingest.window-bytes",
          "32MiB",
          bytes("1MiB", "1GiB"),
          "The same in bytes: bounds the memory behind the window.");
  private static final Setting<Integer> FRAME_DRAFTS =
      GROUP.add(
          "ingest.frame-drafts",
          "500",
          integer(1, 10_000),
          "Messages in one frame to RabbitMQ; more is no faster and makes a slower step of the"
              + " worker.");
  private static final Setting<Integer> FRAME_BYTES =
      GROUP.add(
          "ingest.frame-bytes",
          "256KiB",
          bytes("16KiB", "16MiB"),
          "A frame is closed at this size; RabbitMQ slows down on large messages.");
  private static final Setting<Duration> RECEIPT_TIMEOUT =
      GROUP.add(
          "ingest.receipt-timeout",
          "10s",
          duration("1s", "2m"),
          "A message without receipt after this is answered `busy`; the sender repeats it with the"
              + " same client_id, which is safe.");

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
