package io.kodama.platform.telemetry;

/**
 * The gauge values of one process, or the total of several, at one point in time.
 *
 * @param connections open WebSockets
 * @param rooms rooms with a local connection
 * @param outboxBytes bytes waiting to be written to clients
 * @param partitions the ingest log partitions that are read locally
 * @param windowDrafts accepted drafts that are waiting for their receipt
 * @param queueDrafts drafts waiting to be stored, as seen by this process
 * @param queueOldestMillis the age of the oldest of these drafts
 */
public record GaugeSnapshot(
    long connections,
    long rooms,
    long outboxBytes,
    int partitions,
    long windowDrafts,
    long queueDrafts,
    long queueOldestMillis) {

  public static final GaugeSnapshot NONE = new GaugeSnapshot(0, 0, 0, 0, 0, 0, 0);

  public GaugeSnapshot plus(GaugeSnapshot other) {
    return new GaugeSnapshot(
        connections + other.connections,
        rooms + other.rooms,
        outboxBytes + other.outboxBytes,
        partitions + other.partitions,
        windowDrafts + other.windowDrafts,
        queueDrafts + other.queueDrafts,
        Math.max(queueOldestMillis, other.queueOldestMillis));
  }
}
