package io.kodama.bench.load;

import io.kodama.bench.wire.MessageIds;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;

/**
 * Tracks every message of a run by number (scheduled time, sender, room and ack) and counts
 * outstanding deliveries.
 *
 * <p>Thread-safe: a message's fields are written before {@code sent} is incremented and read after
 * {@code sent} is read.
 */
public final class Ledger {

  private static final int CHUNK = 1 << 16;
  private static final int MAX_VIOLATIONS = 50;

  private final MessageIds ids;
  private final AtomicReferenceArray<Chunk> chunks = new AtomicReferenceArray<>(1 << 14);
  private final AtomicInteger claimed = new AtomicInteger();
  private final AtomicInteger sent = new AtomicInteger();
  private final LongAdder acked = new LongAdder();
  private final LongAdder copiesDue = new LongAdder();
  private final LongAdder copiesDelivered = new LongAdder();
  private final Map<String, LongAdder> refusals = new ConcurrentHashMap<>();
  private final Map<String, LongAdder> events = new ConcurrentHashMap<>();
  private final ConcurrentLinkedQueue<String> violations = new ConcurrentLinkedQueue<>();
  private final AtomicInteger violationCount = new AtomicInteger();
  private volatile Tally tally = new Tally();

  public Ledger(MessageIds ids) {
    this.ids = ids;
  }

  private static final class Chunk {
    final long[] due = new long[CHUNK];
    final int[] sender = new int[CHUNK];
    final int[] room = new int[CHUNK];
    final boolean[] acked = new boolean[CHUNK];
  }

  public MessageIds ids() {
    return ids;
  }

  /** Starts a new latency recorder. Call only between steps, when no messages are in flight. */
  public Tally newTally() {
    Tally next = new Tally();
    tally = next;
    return next;
  }

  /** Registers a message that is about to be sent and returns its number. */
  int enter(long dueNanos, int sender, Room room) {
    int message = claimed.getAndIncrement();
    Chunk chunk = chunk(message);
    int at = message % CHUNK;
    chunk.due[at] = dueNanos;
    chunk.sender[at] = sender;
    chunk.room[at] = room.number();
    room.countSent();
    copiesDue.add(room.members());
    sent.incrementAndGet();
    return message;
  }

  private Chunk chunk(int message) {
    int at = message / CHUNK;
    Chunk chunk = chunks.get(at);
    if (chunk == null) {
      chunks.compareAndSet(at, null, new Chunk());
      chunk = chunks.get(at);
    }
    return chunk;
  }

  /** Returns whether the number belongs to a sent message. */
  boolean knows(long message) {
    return message >= 0 && message < sent.get() + 64L && message < claimed.get();
  }

  void acked(int message, long nowNanos) {
    Chunk chunk = chunk(message);
    int at = message % CHUNK;
    if (!chunk.acked[at]) {
      chunk.acked[at] = true;
      acked.increment();
      tally.acked(nowNanos - chunk.due[at]);
    }
  }

  void delivered(int message, int member, long nowNanos) {
    copiesDelivered.increment();
    Chunk chunk = chunk(message);
    int at = message % CHUNK;
    if (chunk.sender[at] != member) {
      tally.delivered(nowNanos - chunk.due[at]);
    }
  }

  boolean isAcked(int message) {
    return chunk(message).acked[message % CHUNK];
  }

  int roomOf(int message) {
    return chunk(message).room[message % CHUNK];
  }

  void refused(String code) {
    refusals.computeIfAbsent(code, any -> new LongAdder()).increment();
  }

  void happened(String event) {
    events.computeIfAbsent(event, any -> new LongAdder()).increment();
  }

  /** Records a violation of the protocol's guarantees. */
  void violation(String what) {
    if (violationCount.incrementAndGet() <= MAX_VIOLATIONS) {
      violations.add(what);
    }
  }

  /** Returns the number of messages sent, excluding retries. */
  public int sent() {
    return sent.get();
  }

  public long acked() {
    return acked.sum();
  }

  /** Returns the number of expected deliveries to all room members, including the senders. */
  public long copiesDue() {
    return copiesDue.sum();
  }

  public long copiesDelivered() {
    return copiesDelivered.sum();
  }

  /** Returns whether every sent message has been acked and delivered to all members. */
  public boolean settled() {
    return acked() == sent() && copiesDelivered() == copiesDue();
  }

  /**
   * Returns the rejection counts by error code. Each rejected message was either retried or lost.
   */
  public Map<String, Long> refusals() {
    return sums(refusals);
  }

  /** Returns the counts of reconnects, gaps closed by sync, duplicates and closes, by name. */
  public Map<String, Long> events() {
    return sums(events);
  }

  private static Map<String, Long> sums(Map<String, LongAdder> counters) {
    Map<String, Long> sums = new TreeMap<>();
    counters.forEach((name, counter) -> sums.put(name, counter.sum()));
    return sums;
  }

  int violationCount() {
    return violationCount.get();
  }

  /** Returns the first violations recorded. */
  List<String> violations() {
    return List.copyOf(violations);
  }
}
