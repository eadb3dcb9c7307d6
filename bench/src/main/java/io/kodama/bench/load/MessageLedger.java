package io.kodama.bench.load;

import io.kodama.bench.wire.ClientIdCodec;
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
public final class MessageLedger {

  private static final int CHUNK_SIZE = 1 << 16;
  private static final int MAX_VIOLATIONS = 50;

  private final ClientIdCodec ids;
  private final AtomicReferenceArray<Chunk> chunks = new AtomicReferenceArray<>(1 << 14);
  private final AtomicInteger claimed = new AtomicInteger();
  private final AtomicInteger sent = new AtomicInteger();
  private final LongAdder acked = new LongAdder();
  private final LongAdder expectedDeliveries = new LongAdder();
  private final LongAdder completedDeliveries = new LongAdder();
  private final Map<String, LongAdder> rejections = new ConcurrentHashMap<>();
  private final Map<String, LongAdder> events = new ConcurrentHashMap<>();
  private final ConcurrentLinkedQueue<String> violations = new ConcurrentLinkedQueue<>();
  private final AtomicInteger violationCount = new AtomicInteger();
  private volatile LatencyRecorder latencies = new LatencyRecorder();

  public MessageLedger(ClientIdCodec ids) {
    this.ids = ids;
  }

  private static final class Chunk {
    final long[] due = new long[CHUNK_SIZE];
    final int[] sender = new int[CHUNK_SIZE];
    final int[] room = new int[CHUNK_SIZE];
    final boolean[] acked = new boolean[CHUNK_SIZE];
  }

  public ClientIdCodec ids() {
    return ids;
  }

  /** Starts a new latency recorder. Call only between steps, when no messages are in flight. */
  public LatencyRecorder newLatencyRecorder() {
    LatencyRecorder next = new LatencyRecorder();
    latencies = next;
    return next;
  }

  /** Registers a message that is about to be sent and returns its number. */
  int register(long dueNanos, int sender, SimulatedRoom room) {
    int message = claimed.getAndIncrement();
    Chunk chunk = chunk(message);
    int index = message % CHUNK_SIZE;
    chunk.due[index] = dueNanos;
    chunk.sender[index] = sender;
    chunk.room[index] = room.number();
    room.countSent();
    expectedDeliveries.add(room.members());
    sent.incrementAndGet();
    return message;
  }

  private Chunk chunk(int message) {
    int index = message / CHUNK_SIZE;
    Chunk chunk = chunks.get(index);
    if (chunk == null) {
      chunks.compareAndSet(index, null, new Chunk());
      chunk = chunks.get(index);
    }
    return chunk;
  }

  /** Returns whether the number belongs to a sent message. */
  boolean contains(long message) {
    return message >= 0 && message < sent.get() + 64L && message < claimed.get();
  }

  void acked(int message, long nowNanos) {
    Chunk chunk = chunk(message);
    int index = message % CHUNK_SIZE;
    if (!chunk.acked[index]) {
      chunk.acked[index] = true;
      acked.increment();
      latencies.recordAck(nowNanos - chunk.due[index]);
    }
  }

  void recordDelivery(int message, int member, long nowNanos) {
    completedDeliveries.increment();
    Chunk chunk = chunk(message);
    int index = message % CHUNK_SIZE;
    if (chunk.sender[index] != member) {
      latencies.recordDelivery(nowNanos - chunk.due[index]);
    }
  }

  boolean isAcked(int message) {
    return chunk(message).acked[message % CHUNK_SIZE];
  }

  int roomOf(int message) {
    return chunk(message).room[message % CHUNK_SIZE];
  }

  void recordRejection(String code) {
    rejections.computeIfAbsent(code, any -> new LongAdder()).increment();
  }

  void recordEvent(String event) {
    events.computeIfAbsent(event, any -> new LongAdder()).increment();
  }

  /** Records a violation of the protocol's guarantees. */
  void recordViolation(String description) {
    if (violationCount.incrementAndGet() <= MAX_VIOLATIONS) {
      violations.add(description);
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
  public long expectedDeliveries() {
    return expectedDeliveries.sum();
  }

  public long completedDeliveries() {
    return completedDeliveries.sum();
  }

  /** Returns whether every sent message has been acked and delivered to all members. */
  public boolean isDrained() {
    return acked() == sent() && completedDeliveries() == expectedDeliveries();
  }

  /**
   * Returns the rejection counts by error code. Each rejected message was either retried or lost.
   */
  public Map<String, Long> rejections() {
    return sums(rejections);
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
