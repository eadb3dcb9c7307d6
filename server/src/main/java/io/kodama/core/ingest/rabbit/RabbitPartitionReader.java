package io.kodama.core.ingest.rabbit;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.ShutdownSignalException;
import io.kodama.core.ingest.IngestBatch;
import io.kodama.core.ingest.PartitionReader;
import io.kodama.core.ingest.ReaderClosedException;
import io.kodama.model.Draft;
import io.kodama.model.Refusal;
import io.kodama.platform.telemetry.Traces;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A consumer of one partition's queue, on a dedicated channel. RabbitMQ delivers to one consumer at
 * a time.
 *
 * <p>The reader's thread calls the methods, and the connection's thread fills the delivery queue.
 * That queue holds at most {@code worker.prefetch-frames} frames, because RabbitMQ sends no more
 * until they are acknowledged. Frames are decoded when polled.
 */
public final class RabbitPartitionReader implements PartitionReader {

  private static final Logger LOG = LoggerFactory.getLogger(RabbitPartitionReader.class);

  /**
   * Maximum delay before settled frames are acknowledged. RabbitMQ writes each acknowledgement to
   * disk, so they are batched. The store deduplicates frames that a crash causes to be redelivered.
   */
  private static final Duration ACK_PAUSE = Duration.ofMillis(100);

  /** A frame and its delivery tag on this channel. */
  private static final class Delivery {

    private final long tag;
    private final byte[] frame;

    Delivery(long tag, byte[] frame) {
      this.tag = tag;
      this.frame = frame;
    }
  }

  /** Wakes a reader that is waiting for a frame. */
  private static final Delivery END = new Delivery(0, new byte[0]);

  private final int partition;
  private final Line line;
  private final Channel channel;
  private final DeadLetters dead;
  private final Consumer<IngestBatch.Refused> onRefused;
  private final Consumer<RabbitPartitionReader> onClosed;
  private final BlockingQueue<Delivery> arrived = new LinkedBlockingQueue<>();
  private final Deque<Batch> unsettled = new ConcurrentLinkedDeque<>();
  private final int mostUnacknowledged;

  /**
   * The tag of the last settled frame, and the number of unacknowledged settled frames. Confined to
   * the reader's thread.
   */
  private long settledTag;

  private int settledFrames;
  private long settledSinceNanos;

  private final AtomicBoolean closed = new AtomicBoolean();
  private volatile @Nullable ReaderClosedException lost;

  private RabbitPartitionReader(
      int partition,
      Line line,
      int prefetchFrames,
      DeadLetters dead,
      Consumer<IngestBatch.Refused> onRefused,
      Consumer<RabbitPartitionReader> onClosed)
      throws IOException {
    this.partition = partition;
    this.mostUnacknowledged = Math.max(1, prefetchFrames / 2);
    this.line = line;
    this.channel = line.channel();
    this.dead = dead;
    this.onRefused = onRefused;
    this.onClosed = onClosed;
  }

  /**
   * Starts consuming.
   *
   * @param dead receives drafts that cannot be stored and frames that cannot be read
   * @param onRefused called for each rejected draft, on the reader's thread
   * @param onClosed called once when this reader closes
   */
  static RabbitPartitionReader open(
      int partition,
      Line line,
      String queue,
      int prefetchFrames,
      DeadLetters dead,
      Consumer<IngestBatch.Refused> onRefused,
      Consumer<RabbitPartitionReader> onClosed)
      throws IOException {
    RabbitPartitionReader reader =
        new RabbitPartitionReader(partition, line, prefetchFrames, dead, onRefused, onClosed);
    try {
      reader.channel.basicQos(prefetchFrames);
      reader.channel.basicConsume(queue, false, reader.new Arrivals());
    } catch (IOException | ShutdownSignalException e) {
      reader.channel.abort();
      throw e;
    }
    return reader;
  }

  @Override
  public IngestBatch take(int maxDrafts, Duration wait) throws InterruptedException {
    long deadline = System.nanoTime() + wait.toNanos();
    List<Draft> drafts = new ArrayList<>();
    int frames = 0;
    long lastTag = 0;
    while (drafts.size() < maxDrafts) {
      requireOpen();
      Delivery next = drafts.isEmpty() ? await(deadline) : arrived.poll();
      requireOpen();
      if (next == null) {
        break;
      }
      switch (FrameCodec.decode(next.frame)) {
        case FrameCodec.Decoded.Drafts(List<Draft> some) -> {
          drafts.addAll(some);
          frames++;
          lastTag = next.tag;
        }
        case FrameCodec.Decoded.Unreadable(String reason) -> setAside(next, reason);
      }
    }
    Batch batch = new Batch(List.copyOf(drafts), frames, lastTag);
    if (!drafts.isEmpty()) {
      unsettled.addLast(batch);
    }
    return batch;
  }

  /** Waits for the next frame, sending any acknowledgement that falls due during the wait. */
  private @Nullable Delivery await(long deadline) throws InterruptedException {
    Delivery next = null;
    if (settledFrames > 0) {
      long due = settledSinceNanos + ACK_PAUSE.toNanos();
      next = arrived.poll(Math.min(deadline, due) - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (System.nanoTime() - due >= 0) {
        acknowledge();
      }
    }
    return next == null ? arrived.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS) : next;
  }

  private void settled(Batch batch) {
    if (settledFrames == 0) {
      settledSinceNanos = System.nanoTime();
    }
    settledFrames += batch.frames;
    settledTag = batch.lastTag;
    if (settledFrames >= mostUnacknowledged
        || System.nanoTime() - settledSinceNanos > ACK_PAUSE.toNanos()) {
      acknowledge();
    }
  }

  private void acknowledge() {
    if (settledFrames == 0) {
      return;
    }
    try {
      channel.basicAck(settledTag, true);
      settledFrames = 0;
    } catch (IOException | ShutdownSignalException e) {
      throw end("what partition " + partition + " has settled could not be acknowledged", e);
    }
  }

  /**
   * Closes the channel, which requeues all unsettled frames in order before the next consumer
   * receives any.
   */
  @Override
  public void close() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    try {
      if (lost == null && settledFrames > 0) {
        channel.basicAck(settledTag, true);
      }
      channel.close();
    } catch (ShutdownSignalException e) {
      LOG.debug("the channel of partition {} was closed already: {}", partition, Line.why(e));
    } catch (IOException | TimeoutException e) {
      // While the connection is open, the broker may still consider this reader active.
      LOG.warn("partition {} is given back by cutting the connection: {}", partition, Line.why(e));
      line.cut();
    }
    end("this reader was closed", null);
    onClosed.accept(this);
  }

  /** Returns the number of polled but unsettled drafts. Callable from any thread. */
  int heldDrafts() {
    return unsettled.stream().mapToInt(batch -> batch.drafts().size()).sum();
  }

  /**
   * Returns when the oldest unsettled draft was accepted, in epoch milliseconds, or {@code
   * Long.MAX_VALUE} if there is none.
   */
  long oldestMillis() {
    Batch oldest = unsettled.peekFirst();
    return oldest == null ? Long.MAX_VALUE : oldest.drafts().getFirst().acceptedAt().toEpochMilli();
  }

  /**
   * Dead-letters an unreadable frame and acknowledges it individually, so that it does not block
   * the others.
   */
  private void setAside(Delivery delivery, String reason) throws InterruptedException {
    try {
      dead.park(delivery.frame, reason, partition);
      channel.basicAck(delivery.tag, false);
    } catch (IOException | ShutdownSignalException e) {
      throw end("an unreadable frame could not be set aside", e);
    } catch (InterruptedException e) {
      end("interrupted while setting an unreadable frame aside", e);
      throw e;
    }
  }

  private void requireOpen() {
    ReaderClosedException reason = lost;
    if (reason != null) {
      throw new ReaderClosedException(String.valueOf(reason.getMessage()), reason);
    }
  }

  private ReaderClosedException end(String why, @Nullable Throwable cause) {
    ReaderClosedException reason = new ReaderClosedException(why, cause);
    if (lost == null) {
      lost = reason;
    }
    arrived.clear();
    arrived.add(END);
    return reason;
  }

  /** Receives deliveries on the connection's thread. */
  private final class Arrivals extends DefaultConsumer {

    Arrivals() {
      super(channel);
    }

    @Override
    public void handleDelivery(
        String consumerTag, Envelope envelope, AMQP.BasicProperties properties, byte[] body) {
      arrived.add(new Delivery(envelope.getDeliveryTag(), body));
    }

    @Override
    public void handleCancel(String consumerTag) {
      end("RabbitMQ cancelled the consumer of partition " + partition, null);
    }

    @Override
    public void handleShutdownSignal(String consumerTag, ShutdownSignalException signal) {
      end("the channel of partition " + partition + " ended: " + Line.why(signal), signal);
    }
  }

  /** A batch of whole frames. Acknowledging the last tag acknowledges all of them. */
  private final class Batch implements IngestBatch {

    private final List<Draft> drafts;
    private final int frames;
    private final long lastTag;

    Batch(List<Draft> drafts, int frames, long lastTag) {
      this.drafts = drafts;
      this.frames = frames;
      this.lastTag = lastTag;
    }

    @Override
    public List<Draft> drafts() {
      return drafts;
    }

    @Override
    public void settle(List<Refused> refused) {
      if (drafts.isEmpty()) {
        return;
      }
      requireOpen();
      if (!equals(unsettled.peekFirst())) {
        throw new IllegalStateException("batches are settled once, in the order taken");
      }
      try {
        for (Refused each : refused) {
          if (each.reason() == Refusal.UNSTORABLE) {
            dead.park(each, partition);
          }
        }
        refused.forEach(this::report);
      } catch (IOException | ShutdownSignalException e) {
        throw end("a batch of partition " + partition + " could not be settled", e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw end("interrupted while settling a batch of partition " + partition, e);
      }
      unsettled.pollFirst();
      settled(this);
    }

    /** A failure to notify the sender must not block the partition. */
    private void report(Refused refused) {
      try {
        onRefused.accept(refused);
      } catch (RuntimeException e) {
        LOG.atError()
            .setCause(e)
            .addKeyValue("clientId", refused.draft().clientId())
            .addKeyValue("traceId", Traces.id(refused.draft().clientId()))
            .log("the sender of a refused draft could not be told");
      }
    }
  }
}
