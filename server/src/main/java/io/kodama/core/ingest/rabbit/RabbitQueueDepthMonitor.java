package io.kodama.core.ingest.rabbit;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import io.kodama.platform.rabbit.RabbitConnection;
import io.kodama.platform.runtime.BackgroundJob;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Samples the number of frames queued in the broker every two seconds, on a dedicated virtual
 * thread. The broker counts only frames not yet delivered to a reader; the number of drafts in them
 * is unknown.
 */
final class RabbitQueueDepthMonitor implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RabbitQueueDepthMonitor.class);
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(2);

  private final BackgroundJob job = new BackgroundJob("ingest-depth");
  private final RabbitTopology topology;
  private final Supplier<Optional<RabbitConnection>> connections;
  private final Thread thread;
  private @Nullable Channel channel;
  private volatile double frames = Double.NaN;

  /**
   * @param connections supplies the connection to use, if there is one
   */
  RabbitQueueDepthMonitor(
      RabbitTopology topology, Supplier<Optional<RabbitConnection>> connections) {
    this.topology = topology;
    this.connections = connections;
    this.thread = Thread.ofVirtual().name("ingest-depth").unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  /** Returns the number of queued frames, or NaN while the broker is unreachable. */
  double frames() {
    return frames;
  }

  @Override
  public void close() {
    thread.interrupt();
  }

  private void run() {
    try {
      while (true) {
        job.run(() -> frames = sample());
        Thread.sleep(SAMPLE_INTERVAL);
      }
    } catch (InterruptedException e) {
      frames = Double.NaN;
    }
  }

  private double sample() {
    Channel current = channel;
    try {
      if (current == null || !current.isOpen()) {
        Optional<RabbitConnection> connection = connections.get();
        if (connection.isEmpty()) {
          return Double.NaN;
        }
        current = connection.get().openChannel();
        channel = current;
      }
      return topology.waitingFrames(current);
    } catch (IOException | ShutdownSignalException e) {
      job.failed(e);
      discardChannel(current);
      return Double.NaN;
    }
  }

  /** Discards the channel so that a late response is not mistaken for the next one. */
  private void discardChannel(@Nullable Channel current) {
    channel = null;
    if (current != null) {
      try {
        current.abort();
      } catch (IOException e) {
        LOG.debug("The channel was already closed", e);
      }
    }
  }
}
