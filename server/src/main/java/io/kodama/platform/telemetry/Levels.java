package io.kodama.platform.telemetry;

/**
 * How things stand in one process, or in several together, at a moment.
 *
 * @param connections open WebSockets
 * @param rooms rooms with a connection here
 * @param outboxBytes waiting to be written to clients
 * @param partitions of the ingest log read here
 * @param windowDrafts accepted here, waiting for their receipt
 * @param queueDrafts waiting to be stored, as far as this process sees
 * @param queueOldestMillis age of the oldest of these
 */
public record Levels(
    long connections,
    long rooms,
    long outboxBytes,
    int partitions,
    long windowDrafts,
    long queueDrafts,
    long queueOldestMillis) {

  public static final Levels NONE = new Levels(0, 0, 0, 0, 0, 0, 0);

  public Levels plus(Levels other) {
    return new Levels(
        connections + other.connections,
        rooms + other.rooms,
        outboxBytes + other.outboxBytes,
        partitions + other.partitions,
        windowDrafts + other.windowDrafts,
        queueDrafts + other.queueDrafts,
        Math.max(queueOldestMillis, other.queueOldestMillis));
  }
}
