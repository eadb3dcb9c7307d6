package io.kodama.core.intake;

import io.kodama.core.ingest.RoomPartitioner;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Sheds load based on the delay between accepting a draft and receiving it back as a stored
 * message, per partition. If the store is slower than the gateways, acknowledged drafts accumulate
 * in the log and delivery latency grows without senders noticing. Beyond a limit, new drafts are
 * therefore rejected until the backlog is stored.
 *
 * <p>Drafts are sampled periodically, using only this process's monotonic clock. A partition is
 * overloaded when its oldest sample has been outstanding for longer than the limit, several later
 * samples are outstanding too, <em>and</em> its messages are still arriving. If none arrive, the
 * store is unavailable, not slow, and drafts are still accepted and queued.
 *
 * <p>Samples are admitted even when the partition is overloaded, so that recovery is detected. A
 * sample may never return if its room no longer has local members. It is discarded when a later
 * sample returns, because a partition is stored in order.
 *
 * <p>Thread-safe, with one briefly held lock per partition.
 */
public final class QueueDelayAdmissionControl implements AdmissionControl {

  /** Samples kept per partition. At the sampling rate, they span twice the limit. */
  private static final int MAX_SAMPLES = 32;

  private static final int SAMPLES_PER_LIMIT = MAX_SAMPLES / 2;

  /**
   * Minimum number of outstanding samples for the oldest to be significant, since a few may never
   * return.
   */
  private static final int MIN_SAMPLES = SAMPLES_PER_LIMIT / 2;

  private record Sample(MessageKey message, long sinceNanos) {}

  private final Partition[] partitions;
  private final long limitNanos;
  private final long aliveNanos;
  private final LongSupplier nanoTime;

  /**
   * @param partitions the partition count of the ingest log
   * @param limit the maximum delay of a draft
   * @param alive how long after startup or its last message a partition counts as making progress
   * @param nanoTime {@link System#nanoTime}
   */
  public QueueDelayAdmissionControl(
      int partitions, Duration limit, Duration alive, LongSupplier nanoTime) {
    this.limitNanos = limit.toNanos();
    this.aliveNanos = alive.toNanos();
    this.nanoTime = nanoTime;
    this.partitions =
        IntStream.range(0, partitions).mapToObj(_ -> new Partition()).toArray(Partition[]::new);
  }

  @Override
  public boolean admits(MessageKey message) {
    return partitionOf(message.roomId()).admits(message, nanoTime.getAsLong());
  }

  /** Records that a stored message has arrived. */
  public void onStored(MessageKey message) {
    partitionOf(message.roomId()).onStored(message, nanoTime.getAsLong());
  }

  /** Returns the samples that have been outstanding for at least the given time. */
  List<MessageKey> outstanding(Duration atLeast) {
    long since = nanoTime.getAsLong() - atLeast.toNanos();
    return Arrays.stream(partitions)
        .flatMap(partition -> partition.outstanding(since).stream())
        .toList();
  }

  private Partition partitionOf(RoomId room) {
    return partitions[RoomPartitioner.partitionOf(room, partitions.length)];
  }

  private final class Partition {

    /** Oldest first. */
    private final Deque<Sample> samples = new ArrayDeque<>(MAX_SAMPLES);

    private long lastSampleNanos = nanoTime.getAsLong() - limitNanos;
    private long lastArrivalNanos = nanoTime.getAsLong();

    synchronized boolean admits(MessageKey message, long now) {
      if (now - lastSampleNanos >= limitNanos / SAMPLES_PER_LIMIT) {
        if (samples.size() == MAX_SAMPLES) {
          samples.removeFirst();
        }
        samples.addLast(new Sample(message, now));
        lastSampleNanos = now;
        return true;
      }
      return !isOverloaded(now);
    }

    private boolean isOverloaded(long now) {
      Sample oldest = samples.peekFirst();
      return oldest != null
          && samples.size() >= MIN_SAMPLES
          && now - oldest.sinceNanos() > limitNanos
          && now - lastArrivalNanos < aliveNanos;
    }

    /** Also removes earlier samples, which are either stored too or will never return. */
    synchronized void onStored(MessageKey message, long now) {
      lastArrivalNanos = now;
      if (samples.stream().anyMatch(sample -> sample.message().equals(message))) {
        while (!samples.removeFirst().message().equals(message)) {
          // Remove samples up to and including this one.
        }
      }
    }

    synchronized List<MessageKey> outstanding(long since) {
      return samples.stream()
          .takeWhile(sample -> sample.sinceNanos() - since <= 0)
          .map(Sample::message)
          .toList();
    }
  }
}
