package io.kodama.core.intake;

import io.kodama.core.ingest.Partitions;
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
 * How long what an entrance accepts takes until it comes back as a message, by partition. When the
 * store is slower than the gateways, drafts that were acked wait in the log, and everybody reads
 * later and later while all senders hear yes. So past a limit new ones are turned away, until what
 * waits is stored.
 *
 * <p>Now and then a draft is timed, on this process' monotonic clock alone: clocks of other
 * machines have no say. A partition is late when the oldest timed draft is out for longer than the
 * limit, several behind it are too, <em>and</em> messages of the partition still arrive. While none
 * do, the store is away and not slow: then drafts are accepted as before, and wait.
 *
 * <p>One in a while is let in also when the partition is late, so that the end is noticed. A timed
 * draft that never comes back, because its room has nobody here any more, is forgotten with the
 * next one that does: a partition is stored in order.
 *
 * <p>Any thread; short locks, one for each partition.
 */
public final class QueueDelay implements Congestion {

  /** Timed drafts of a partition that are remembered: twice the limit at the pace of timing. */
  private static final int REMEMBERED = 32;

  private static final int TIMED_IN_LIMIT = REMEMBERED / 2;

  /** So many must be out for the oldest to mean anything: a few may never come back. */
  private static final int ENOUGH = TIMED_IN_LIMIT / 2;

  private record Timed(MessageKey message, long sinceNanos) {}

  private final Partition[] partitions;
  private final long limitNanos;
  private final long aliveNanos;
  private final LongSupplier nanoTime;

  /**
   * @param partitions of the ingest log
   * @param limit how long a draft may take
   * @param alive for how long after its last message a partition counts as being stored
   * @param nanoTime {@link System#nanoTime}
   */
  public QueueDelay(int partitions, Duration limit, Duration alive, LongSupplier nanoTime) {
    this.limitNanos = limit.toNanos();
    this.aliveNanos = alive.toNanos();
    this.nanoTime = nanoTime;
    this.partitions =
        IntStream.range(0, partitions).mapToObj(_ -> new Partition()).toArray(Partition[]::new);
  }

  @Override
  public boolean admits(MessageKey message) {
    return of(message.roomId()).admits(message, nanoTime.getAsLong());
  }

  /** A message has come from the store. */
  public void arrived(MessageKey message) {
    of(message.roomId()).arrived(message, nanoTime.getAsLong());
  }

  /** The timed drafts that are out for so long at least. */
  List<MessageKey> out(Duration atLeast) {
    long since = nanoTime.getAsLong() - atLeast.toNanos();
    return Arrays.stream(partitions).flatMap(partition -> partition.out(since).stream()).toList();
  }

  private Partition of(RoomId room) {
    return partitions[Partitions.of(room, partitions.length)];
  }

  private final class Partition {

    /** Oldest first. */
    private final Deque<Timed> out = new ArrayDeque<>(REMEMBERED);

    private long lastTimedNanos = nanoTime.getAsLong() - limitNanos;
    private long lastArrivalNanos = nanoTime.getAsLong() - aliveNanos;

    synchronized boolean admits(MessageKey message, long now) {
      if (now - lastTimedNanos >= limitNanos / TIMED_IN_LIMIT) {
        if (out.size() == REMEMBERED) {
          out.removeFirst();
        }
        out.addLast(new Timed(message, now));
        lastTimedNanos = now;
        return true;
      }
      return !isLate(now);
    }

    private boolean isLate(long now) {
      Timed oldest = out.peekFirst();
      return oldest != null
          && out.size() >= ENOUGH
          && now - oldest.sinceNanos() > limitNanos
          && now - lastArrivalNanos < aliveNanos;
    }

    /** What was timed before is behind it too, or never comes. */
    synchronized void arrived(MessageKey message, long now) {
      lastArrivalNanos = now;
      if (out.stream().anyMatch(timed -> timed.message().equals(message))) {
        while (!out.removeFirst().message().equals(message)) {
          // Until it is the one itself.
        }
      }
    }

    synchronized List<MessageKey> out(long since) {
      return out.stream()
          .takeWhile(timed -> timed.sinceNanos() - since <= 0)
          .map(Timed::message)
          .toList();
    }
  }
}
