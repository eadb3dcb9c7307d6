package io.kodama.core.ingest.rabbit;

import com.rabbitmq.client.ShutdownSignalException;
import io.kodama.core.ingest.IngestBatch.Refused;
import io.kodama.core.ingest.ReaderClosedException;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.runtime.Reminder;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The consumer side of the RabbitMQ log. All readers of this process share one lazily opened
 * connection, with one channel each. Thread-safe.
 */
final class Readers implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Readers.class);

  private final Link link;
  private final Topology topology;
  private final DeadLetters dead;
  private final int prefetchFrames;
  private final Consumer<Refused> onRefused;
  private final InstantSource clock;
  private final Set<RabbitPartitionReader> open = ConcurrentHashMap.newKeySet();
  private final Reminder reminder = new Reminder();
  private volatile boolean closing;

  /**
   * @param link owned and closed by this object, as is {@code dead}
   */
  Readers(
      Link link,
      Topology topology,
      DeadLetters dead,
      int prefetchFrames,
      Consumer<Refused> onRefused,
      InstantSource clock) {
    this.link = link;
    this.topology = topology;
    this.dead = dead;
    this.prefetchFrames = prefetchFrames;
    this.onRefused = onRefused;
    this.clock = clock;
  }

  /** Blocks while the broker is unavailable. */
  RabbitPartitionReader open(int partition) throws InterruptedException {
    Objects.checkIndex(partition, topology.partitions());
    Backoff backoff =
        new Backoff(Duration.ofMillis(100), Duration.ofSeconds(1), RandomGenerator.getDefault());
    while (!closing) {
      Line line = link.open();
      try {
        return consume(partition, line);
      } catch (IOException | ShutdownSignalException e) {
        if (reminder.isDue()) {
          LOG.warn("partition {} cannot be read: {}", partition, Line.why(e));
        }
        Thread.sleep(backoff.next());
      }
    }
    throw new ReaderClosedException("the ingest log is closed", null);
  }

  /** Returns the open reading connection, if there is one. */
  Optional<Line> line() {
    return link.current();
  }

  /** Returns the number of drafts that this process has polled but not settled. */
  int heldDrafts() {
    return open.stream().mapToInt(RabbitPartitionReader::heldDrafts).sum();
  }

  /**
   * Returns the age of the oldest unsettled draft. It depends on the clocks of both the accepting
   * node and this one.
   */
  double ageSeconds() {
    long oldest = open.stream().mapToLong(RabbitPartitionReader::oldestMillis).min().orElse(0);
    return oldest == 0 || oldest == Long.MAX_VALUE ? 0 : Math.max(0, clock.millis() - oldest) / 1e3;
  }

  /**
   * Prevents new readers. The connections close with the last open reader, so that a worker can
   * settle its current batch. Idempotent.
   */
  @Override
  public void close() {
    closing = true;
    closeWhenUnused();
  }

  private RabbitPartitionReader consume(int partition, Line line) throws IOException {
    topology.declarePartition(line, partition);
    RabbitPartitionReader reader =
        RabbitPartitionReader.open(
            partition,
            line,
            topology.queue(partition),
            prefetchFrames,
            dead,
            onRefused,
            this::closed);
    open.add(reader);
    if (closing) {
      reader.close();
    }
    return reader;
  }

  private void closed(RabbitPartitionReader reader) {
    open.remove(reader);
    closeWhenUnused();
  }

  private void closeWhenUnused() {
    if (closing && open.isEmpty()) {
      link.close();
      dead.close();
    }
  }
}
