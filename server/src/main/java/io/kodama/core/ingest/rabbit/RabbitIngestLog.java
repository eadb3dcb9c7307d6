package io.kodama.core.ingest.rabbit;

import com.rabbitmq.client.AuthenticationFailureException;
import com.rabbitmq.client.ShutdownSignalException;
import io.kodama.core.ingest.IngestBatch;
import io.kodama.core.ingest.IngestConfig;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.IngestSource;
import io.kodama.core.ingest.PartitionReader;
import io.kodama.core.ingest.Receipt;
import io.kodama.core.ingest.RoomPartitioner;
import io.kodama.model.Draft;
import io.kodama.platform.rabbit.RabbitConnection;
import io.kodama.platform.rabbit.RabbitConnector;
import io.kodama.platform.rabbit.UnusableBrokerException;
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
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);

  private final RabbitTopology topology;
  private final RabbitPublisher publisher;
  private final RabbitReaders readers;
  private final RabbitQueueDepthMonitor depth;
  private final AtomicBoolean closed = new AtomicBoolean();

  private RabbitIngestLog(
      RabbitTopology topology,
      RabbitPublisher publisher,
      RabbitReaders readers,
      RabbitQueueDepthMonitor depth) {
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
   * @param onRejected called for each rejected draft so that its sender can be notified; called at
   *     least once, on the reader's thread, after dead-lettering
   * @throws UnusableBrokerException if no broker is reachable in time, authentication fails, or the
   *     log has a different partition count
   */
  public static RabbitIngestLog connect(
      List<String> urls,
      IngestConfig config,
      int prefetchFrames,
      String connectionName,
      Consumer<IngestBatch.RejectedDraft> onRejected,
      InstantSource clock,
      Metrics metrics) {
    return connect(
        urls, config, prefetchFrames, connectionName, onRejected, clock, metrics, System::nanoTime);
  }

  /** Connects with the given clock for receipt and confirm timeouts. */
  static RabbitIngestLog connect(
      List<String> urls,
      IngestConfig config,
      int prefetchFrames,
      String connectionName,
      Consumer<IngestBatch.RejectedDraft> onRejected,
      InstantSource clock,
      Metrics metrics,
      LongSupplier nanoTime) {
    RabbitTopology topology = new RabbitTopology(config.partitions());
    RabbitConnector connector = new RabbitConnector(urls, connectionName);
    RabbitPublisher publisher = connectWithRetry(connector, topology, config, metrics, nanoTime);
    RabbitDeadLetterQueue deadLetters =
        new RabbitDeadLetterQueue(
            new RabbitLazyConnection(connector, "parking"), topology, clock, metrics);
    RabbitReaders readers =
        new RabbitReaders(
            new RabbitLazyConnection(connector, "reading"),
            topology,
            deadLetters,
            prefetchFrames,
            onRejected,
            clock);
    RabbitQueueDepthMonitor depth =
        new RabbitQueueDepthMonitor(topology, () -> readers.connection().or(publisher::connection));
    publisher.start();
    depth.start();
    metrics.registerIngestWindow(publisher, RabbitPublisher::depth, RabbitPublisher::ageSeconds);
    metrics.registerIngestQueue(readers, RabbitReaders::unsettledDrafts, RabbitReaders::ageSeconds);
    metrics.registerIngestFrames(depth, RabbitQueueDepthMonitor::frames);
    return new RabbitIngestLog(topology, publisher, readers, depth);
  }

  @Override
  public CompletionStage<Receipt> append(Draft draft) {
    int partition = RoomPartitioner.partitionOf(draft.roomId(), topology.partitions());
    return publisher.append(partition, IngestFrameCodec.encode(draft));
  }

  /** Returns false without a connection, and while the broker is low on memory or disk. */
  @Override
  public boolean isReady() {
    return publisher.isReady();
  }

  @Override
  public long waitingFrames() {
    double frames = depth.frames();
    return Double.isNaN(frames) ? 0 : (long) frames;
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

  private static RabbitPublisher connectWithRetry(
      RabbitConnector connector,
      RabbitTopology topology,
      IngestConfig config,
      Metrics metrics,
      LongSupplier nanoTime) {
    Backoff backoff =
        new Backoff(Duration.ofMillis(250), Duration.ofSeconds(1), RandomGenerator.getDefault());
    long deadline = System.nanoTime() + CONNECT_TIMEOUT.toNanos();
    while (true) {
      try {
        return new RabbitPublisher(connector, topology, config, metrics, nanoTime);
      } catch (AuthenticationFailureException e) {
        throw new UnusableBrokerException(
            "RabbitMQ rejected the credentials; check rabbit.urls, rabbit.user and rabbit.password",
            e);
      } catch (IOException | ShutdownSignalException e) {
        if (System.nanoTime() > deadline) {
          throw new UnusableBrokerException(
              "cannot connect to any RabbitMQ node in rabbit.urls: "
                  + RabbitConnection.rootMessage(e),
              e);
        }
        LOG.info("Waiting for RabbitMQ: {}", RabbitConnection.rootMessage(e));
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
