package io.kodama.core.ingest.rabbit;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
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
final class QueueDepth implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(QueueDepth.class);
  private static final Duration PERIOD = Duration.ofSeconds(2);

  private final BackgroundJob job = new BackgroundJob("ingest-depth");
  private final Topology topology;
  private final Supplier<Optional<Line>> lines;
  private final Thread thread;
  private @Nullable Channel channel;
  private volatile double frames = Double.NaN;

  /**
   * @param lines supplies the connection to use, if there is one
   */
  QueueDepth(Topology topology, Supplier<Optional<Line>> lines) {
    this.topology = topology;
    this.lines = lines;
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
        Thread.sleep(PERIOD);
      }
    } catch (InterruptedException e) {
      frames = Double.NaN;
    }
  }

  private double sample() {
    Channel asked = channel;
    try {
      if (asked == null || !asked.isOpen()) {
        Optional<Line> line = lines.get();
        if (line.isEmpty()) {
          return Double.NaN;
        }
        asked = line.get().channel();
        channel = asked;
      }
      return topology.waitingFrames(asked);
    } catch (IOException | ShutdownSignalException e) {
      job.failed(e);
      giveUp(asked);
      return Double.NaN;
    }
  }

  /** Discards the channel so that a late response is not mistaken for the next one. */
  private void giveUp(@Nullable Channel asked) {
    channel = null;
    if (asked != null) {
      try {
        asked.abort();
      } catch (IOException e) {
        LOG.debug("the channel was gone already", e);
      }
    }
  }
}
