package io.kodama.core.ingest.rabbit;

import com.rabbitmq.client.AuthenticationFailureException;
import com.rabbitmq.client.ShutdownSignalException;
import io.kodama.core.ingest.IngestBatch;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.IngestSource;
import io.kodama.core.ingest.PartitionReader;
import io.kodama.core.ingest.Partitions;
import io.kodama.core.ingest.Receipt;
import io.kodama.model.Draft;
import io.kodama.platform.config.IngestConfig;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ingest log on RabbitMQ. Implements both the producer and the consumer side; a process may use
 * only one of them. Thread-safe. Receipts complete on the I/O thread of the publishing connection
 * or on a timer thread, so dependent actions must be short.
 *
 * <p>The publishing connection is always open. Readers connect lazily. See the package
 * documentation for the guarantees.
 */
public final class RabbitIngestLog implements IngestLog, IngestSource {

  private static final Logger LOG = LoggerFactory.getLogger(RabbitIngestLog.class);
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final Topology topology;
  private final Publisher publisher;
  private final Readers readers;
  private final QueueDepth depth;
  private final AtomicBoolean closed = new AtomicBoolean();

  private RabbitIngestLog(
      Topology topology, Publisher publisher, Readers readers, QueueDepth depth) {
    this.topology = topology;
    this.publisher = publisher;
    this.readers = readers;
    this.depth = depth;
  }

  /**
   * Connects to the first reachable node, waiting up to 30 seconds for a broker that is still
   * starting.
   *
   * @param urls the cluster's nodes, {@code amqp[s]://user:password@host:port[/vhost]}; tried in
   *     turn, now and after each connection loss
   * @param prefetchFrames the number of frames that RabbitMQ prefetches to a reader; must be the
   *     same in every process
   * @param connectionName the client name that RabbitMQ shows for this process
   * @param onRefused called for each rejected draft so that its sender can be notified; called at
   *     least once, on the reader's thread, after dead-lettering
   * @throws UnusableBrokerException if no broker is reachable in time, authentication fails, or the
   *     log has a different partition count
   */
  public static RabbitIngestLog connect(
      List<String> urls,
      IngestConfig config,
      int prefetchFrames,
      String connectionName,
      Consumer<IngestBatch.Refused> onRefused,
      Metrics metrics) {
    return connect(
        urls, config, prefetchFrames, connectionName, onRefused, metrics, System::nanoTime);
  }

  /** Connects with the given clock for receipt and confirm timeouts. */
  static RabbitIngestLog connect(
      List<String> urls,
      IngestConfig config,
      int prefetchFrames,
      String connectionName,
      Consumer<IngestBatch.Refused> onRefused,
      Metrics metrics,
      LongSupplier nanoTime) {
    Topology topology = new Topology(config.partitions());
    Broker broker = new Broker(urls, connectionName);
    Publisher publisher = patiently(broker, topology, config, metrics, nanoTime);
    InstantSource clock = InstantSource.system();
    DeadLetters dead = new DeadLetters(new Link(broker, "parking"), topology, clock, metrics);
    Readers readers =
        new Readers(new Link(broker, "reading"), topology, dead, prefetchFrames, onRefused, clock);
    QueueDepth depth = new QueueDepth(topology, () -> readers.line().or(publisher::line));
    publisher.start();
    depth.start();
    metrics.ingestWindow(publisher, Publisher::depth, Publisher::ageSeconds);
    metrics.ingestQueue(readers, Readers::heldDrafts, Readers::ageSeconds);
    metrics.ingestFrames(depth, QueueDepth::frames);
    return new RabbitIngestLog(topology, publisher, readers, depth);
  }

  @Override
  public CompletionStage<Receipt> append(Draft draft) {
    int partition = Partitions.of(draft.roomId(), topology.partitions());
    return publisher.append(partition, FrameCodec.encode(draft));
  }

  /** Returns false without a connection, and while the broker is low on memory or disk. */
  @Override
  public boolean isReady() {
    return publisher.isReady();
  }

  @Override
  public int partitions() {
    return topology.partitions();
  }

  @Override
  public PartitionReader open(int partition) throws InterruptedException {
    return readers.open(partition);
  }

  /**
   * Rejects further appends, waits up to the receipt timeout for outstanding confirms, and
   * completes the rest as busy. Open readers may finish; their connections close with the last of
   * them. The log and the worker can therefore be closed in either order.
   */
  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      depth.close();
      publisher.close();
      readers.close();
    }
  }

  private static Publisher patiently(
      Broker broker,
      Topology topology,
      IngestConfig config,
      Metrics metrics,
      LongSupplier nanoTime) {
    Backoff backoff =
        new Backoff(Duration.ofMillis(250), Duration.ofSeconds(1), RandomGenerator.getDefault());
    long end = System.nanoTime() + PATIENCE.toNanos();
    while (true) {
      try {
        return new Publisher(broker, topology, config, metrics, nanoTime);
      } catch (AuthenticationFailureException e) {
        throw new UnusableBrokerException("RabbitMQ refuses the user named in rabbit.urls", e);
      } catch (IOException | ShutdownSignalException e) {
        if (System.nanoTime() > end) {
          throw new UnusableBrokerException(
              "no RabbitMQ of rabbit.urls can be used: " + Line.why(e), e);
        }
        LOG.info("RabbitMQ does not answer yet: {}", Line.why(e));
        pause(backoff.next());
      }
    }
  }

  private static void pause(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnusableBrokerException("interrupted while waiting for RabbitMQ", e);
    }
  }
}
