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
import io.kodama.model.DraftRejection;
import io.kodama.platform.rabbit.RabbitConnection;
import io.kodama.platform.telemetry.MessageTracer;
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
  private static final Duration MAX_ACK_DELAY = Duration.ofMillis(100);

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
  private final RabbitConnection connection;
  private final Channel channel;
  private final RabbitDeadLetterQueue deadLetters;
  private final Consumer<IngestBatch.RejectedDraft> onRejected;
  private final Consumer<RabbitPartitionReader> onClosed;
  private final BlockingQueue<Delivery> deliveries = new LinkedBlockingQueue<>();
  private final Deque<Batch> unsettled = new ConcurrentLinkedDeque<>();
  private final int maxUnacknowledged;

  /**
   * The tag of the last settled frame, and the number of unacknowledged settled frames. Confined to
   * the reader's thread.
   */
  private long settledTag;

  private int settledFrames;
  private long settledSinceNanos;

  /** Whether the next frame needs a later release. Confined to the reader's thread. */
  private boolean blocked;

  private final AtomicBoolean closed = new AtomicBoolean();
  private volatile @Nullable ReaderClosedException failure;

  private RabbitPartitionReader(
      int partition,
      RabbitConnection connection,
      int prefetchFrames,
      RabbitDeadLetterQueue deadLetters,
      Consumer<IngestBatch.RejectedDraft> onRejected,
      Consumer<RabbitPartitionReader> onClosed)
      throws IOException {
    this.partition = partition;
    this.maxUnacknowledged = Math.max(1, prefetchFrames / 2);
    this.connection = connection;
    this.channel = connection.openChannel();
    this.deadLetters = deadLetters;
    this.onRejected = onRejected;
    this.onClosed = onClosed;
  }

  /**
   * Starts consuming.
   *
   * @param deadLetters receives drafts that cannot be stored and frames that cannot be read
   * @param onRejected called for each rejected draft, on the reader's thread
   * @param onClosed called once when this reader closes
   */
  static RabbitPartitionReader open(
      int partition,
      RabbitConnection connection,
      String queue,
      int prefetchFrames,
      RabbitDeadLetterQueue deadLetters,
      Consumer<IngestBatch.RejectedDraft> onRejected,
      Consumer<RabbitPartitionReader> onClosed)
      throws IOException {
    RabbitPartitionReader reader =
        new RabbitPartitionReader(
            partition, connection, prefetchFrames, deadLetters, onRejected, onClosed);
    try {
      reader.channel.basicQos(prefetchFrames);
      reader.channel.basicConsume(queue, false, reader.new DeliveryConsumer());
    } catch (IOException | ShutdownSignalException e) {
      reader.channel.abort();
      throw e;
    }
    return reader;
  }

  @Override
  public IngestBatch poll(int maxDrafts, Duration wait) throws InterruptedException {
    long deadline = System.nanoTime() + wait.toNanos();
    List<Draft> drafts = new ArrayList<>();
    int frames = 0;
    long lastTag = 0;
    while (!blocked && drafts.size() < maxDrafts) {
      requireOpen();
      Delivery next = drafts.isEmpty() ? await(deadline) : deliveries.poll();
      requireOpen();
      if (next == null) {
        break;
      }
      switch (IngestFrameCodec.decode(next.frame)) {
        case IngestFrameCodec.Decoded.Drafts(List<Draft> decoded) -> {
          drafts.addAll(decoded);
          frames++;
          lastTag = next.tag;
        }
        case IngestFrameCodec.Decoded.Unreadable(String reason) -> deadLetter(next, reason);
        case IngestFrameCodec.Decoded.Newer() -> blocked = true;
      }
    }
    if (blocked && drafts.isEmpty()) {
      releaseWhenSettled(wait);
    }
    Batch batch = new Batch(List.copyOf(drafts), frames, lastTag);
    if (!drafts.isEmpty()) {
      unsettled.addLast(batch);
    }
    return batch;
  }

  /**
   * Gives up the partition once the earlier frames are settled. Closing the reader then returns the
   * blocking frame and all later ones to the queue, in order.
   */
  private void releaseWhenSettled(Duration wait) throws InterruptedException {
    requireOpen();
    if (unsettled.isEmpty()) {
      acknowledge();
      throw fail(
          "the next message needs a newer worker and stays queued. Upgrade this worker", null);
    }
    Thread.sleep(wait);
  }

  /** Waits for the next frame, sending any acknowledgement that falls due during the wait. */
  private @Nullable Delivery await(long deadline) throws InterruptedException {
    Delivery next = null;
    if (settledFrames > 0) {
      long due = settledSinceNanos + MAX_ACK_DELAY.toNanos();
      next = deliveries.poll(Math.min(deadline, due) - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (System.nanoTime() - due >= 0) {
        acknowledge();
      }
    }
    return next == null
        ? deliveries.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)
        : next;
  }

  private void onSettled(Batch batch) {
    if (settledFrames == 0) {
      settledSinceNanos = System.nanoTime();
    }
    settledFrames += batch.frames;
    settledTag = batch.lastTag;
    if (settledFrames >= maxUnacknowledged
        || System.nanoTime() - settledSinceNanos > MAX_ACK_DELAY.toNanos()) {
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
      throw fail("failed to acknowledge the settled frames of partition " + partition, e);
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
      if (failure == null && settledFrames > 0) {
        channel.basicAck(settledTag, true);
      }
      channel.close();
    } catch (ShutdownSignalException e) {
      LOG.debug(
          "The channel of partition {} was already closed: {}",
          partition,
          RabbitConnection.rootMessage(e));
    } catch (IOException | TimeoutException e) {
      // While the connection is open, the broker may still consider this reader active.
      LOG.warn(
          "Closing the RabbitMQ connection to release partition {}: {}",
          partition,
          RabbitConnection.rootMessage(e));
      connection.forceClose();
    }
    fail("this reader was closed", null);
    onClosed.accept(this);
  }

  /** Returns the number of polled but unsettled drafts. Callable from any thread. */
  int unsettledDrafts() {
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
  private void deadLetter(Delivery delivery, String reason) throws InterruptedException {
    try {
      deadLetters.add(delivery.frame, reason, partition);
      channel.basicAck(delivery.tag, false);
    } catch (IOException | ShutdownSignalException e) {
      throw fail("failed to dead-letter an unreadable frame", e);
    } catch (InterruptedException e) {
      fail("interrupted while dead-lettering an unreadable frame", e);
      throw e;
    }
  }

  private void requireOpen() {
    ReaderClosedException reason = failure;
    if (reason != null) {
      throw new ReaderClosedException(String.valueOf(reason.getMessage()), reason);
    }
  }

  private ReaderClosedException fail(String message, @Nullable Throwable cause) {
    ReaderClosedException reason = new ReaderClosedException(message, cause);
    if (failure == null) {
      failure = reason;
    }
    deliveries.clear();
    deliveries.add(END);
    return reason;
  }

  /** Receives deliveries on the connection's thread. */
  private final class DeliveryConsumer extends DefaultConsumer {

    DeliveryConsumer() {
      super(channel);
    }

    @Override
    public void handleDelivery(
        String consumerTag, Envelope envelope, AMQP.BasicProperties properties, byte[] body) {
      deliveries.add(new Delivery(envelope.getDeliveryTag(), body));
    }

    @Override
    public void handleCancel(String consumerTag) {
      fail("RabbitMQ canceled the consumer of partition " + partition, null);
    }

    @Override
    public void handleShutdownSignal(String consumerTag, ShutdownSignalException signal) {
      fail(
          "the channel of partition "
              + partition
              + " was closed: "
              + RabbitConnection.rootMessage(signal),
          signal);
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
    public void settle(List<RejectedDraft> rejected) {
      if (drafts.isEmpty()) {
        return;
      }
      requireOpen();
      if (!equals(unsettled.peekFirst())) {
        throw new IllegalStateException(
            "batches must be settled once, in the order they were polled");
      }
      try {
        for (RejectedDraft each : rejected) {
          if (each.reason() == DraftRejection.UNSTORABLE) {
            deadLetters.add(each, partition);
          }
        }
        rejected.forEach(this::report);
      } catch (IOException | ShutdownSignalException e) {
        throw fail("a batch of partition " + partition + " could not be settled", e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw fail("interrupted while settling a batch of partition " + partition, e);
      }
      unsettled.pollFirst();
      onSettled(this);
    }

    /** A failure to notify the sender must not block the partition. */
    private void report(RejectedDraft rejected) {
      try {
        onRejected.accept(rejected);
      } catch (RuntimeException e) {
        LOG.atError()
            .setCause(e)
            .addKeyValue("clientId", rejected.draft().clientId())
            .addKeyValue("traceId", MessageTracer.traceId(rejected.draft().clientId()))
            .log("Failed to notify the sender of a rejected message");
      }
    }
  }
}
