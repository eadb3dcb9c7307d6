package io.kodama.platform.config;

import static io.kodama.platform.config.SettingType.bytes;
import static io.kodama.platform.config.SettingType.duration;
import static io.kodama.platform.config.SettingType.integer;

import java.time.Duration;

/** Settings for the write path: the ingest log and the worker. */
final class IngestSettings {

  static final SettingsSection SECTION = new SettingsSection();

  static final Setting<Integer> INGEST_PARTITIONS =
      SECTION.add(
          "ingest.partitions",
          "8",
          integer(1, 256),
          "Queues that the rooms are spread over, and the most workers that can share the load."
              + " Fixed once messages were sent: another number would break the order within"
              + " rooms.");
  static final Setting<Integer> INGEST_WINDOW_DRAFTS =
      SECTION.add(
          "ingest.window-drafts",
          "20000",
          integer(100, 10_000_000),
          "Messages of one partition waiting for their ack in this process; past it senders hear"
              + " `busy`.");
  static final Setting<Integer> INGEST_WINDOW_BYTES =
      SECTION.add(
          "ingest.window-bytes",
          "32MiB",
          bytes("1MiB", "1GiB"),
          "The same in bytes: bounds the memory behind the window.");
  static final Setting<Integer> INGEST_FRAME_DRAFTS =
      SECTION.add(
          "ingest.frame-drafts",
          "500",
          integer(1, 10_000),
          "Messages in one frame to RabbitMQ; more is no faster and makes a slower step of the"
              + " worker.");
  static final Setting<Integer> INGEST_FRAME_BYTES =
      SECTION.add(
          "ingest.frame-bytes",
          "256KiB",
          bytes("16KiB", "16MiB"),
          "A frame is closed at this size; RabbitMQ slows down on large messages.");
  static final Setting<Duration> INGEST_RECEIPT_TIMEOUT =
      SECTION.add(
          "ingest.receipt-timeout",
          "10s",
          duration("1s", "2m"),
          "A message without receipt after this is answered `busy`; the sender repeats it with the"
              + " same client_id, which is safe.");
  static final Setting<Integer> WORKER_BATCH_DRAFTS =
      SECTION.add(
          "worker.batch-drafts",
          "500",
          integer(1, 10_000),
          "Messages stored in one transaction; PostgreSQL gains little past a few hundred, and"
              + " latency grows. At least 4000 where new messages go to Cassandra.");
  static final Setting<Integer> WORKER_PREFETCH_FRAMES =
      SECTION.add(
          "worker.prefetch-frames",
          "32",
          integer(1, 1000),
          "Frames that RabbitMQ hands over ahead, for each partition; enough to fill the next batch"
              + " while one commits. The same for every worker: RabbitMQ keeps the order of frames"
              + " that come back only then. At least 400 where new messages go to Cassandra.");
  static final Setting<Duration> WORKER_HEARTBEAT =
      SECTION.add(
          "worker.heartbeat",
          "1s",
          duration("200ms", "1m"),
          "How often a worker says that it lives; silent for three times as long, its partitions go"
              + " to others.");

  private IngestSettings() {}

  static IngestConfig read(SettingValues v) {
    return new IngestConfig(
        v.get(INGEST_PARTITIONS),
        v.get(INGEST_WINDOW_DRAFTS),
        v.get(INGEST_WINDOW_BYTES),
        v.get(INGEST_FRAME_DRAFTS),
        v.get(INGEST_FRAME_BYTES),
        v.get(INGEST_RECEIPT_TIMEOUT));
  }
}
