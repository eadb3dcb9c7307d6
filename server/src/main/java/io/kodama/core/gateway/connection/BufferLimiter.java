package io.kodama.core.gateway.connection;

import io.kodama.core.gateway.socket.BufferGrowth;
import io.kodama.core.gateway.socket.BufferMeter;
import io.kodama.platform.capacity.ByteBudget;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;

/**
 * Keeps the buffers of one event loop's connections within the gateway's budget, by closing
 * connections: first those that have not signed in, and then those that hold the most. Confined to
 * that loop.
 *
 * <p>A frame that many connections hold counts once. Reference counts would slow down every
 * fan-out, so the buffers are measured instead, each time that they may have grown by a step.
 */
final class BufferLimiter {

  /** A connection as the limiter sees it. */
  interface Holder {
    void measure(BufferMeter meter);

    /** Returns true until the client has sent {@code hello}. */
    boolean isAnonymous();

    /** Ascends with the time at which the connection opened. */
    long id();

    /**
     * Takes the mildest measure that is left: drops the waiting live events, closes with a close
     * code, or disconnects a client whose close frame is queued behind unread data.
     */
    void evict();
  }

  /** A loop can exceed the budget by about this fraction of it. */
  private static final int STEPS = 8;

  /** The number of measures that {@link Holder#evict} can take. */
  private static final int EVICTION_ROUNDS = 3;

  private final ByteBudget budget;
  private final IntSupplier loopCount;
  private final List<? extends Holder> holders;
  private final BufferGrowth growth;
  private long reservedBytes;

  /**
   * @param budget shared by all loops
   * @param holders the live list of the loop's connections
   */
  BufferLimiter(
      ByteBudget budget, IntSupplier loopCount, List<? extends Holder> holders, Executor loop) {
    this.budget = budget;
    this.loopCount = loopCount;
    this.holders = holders;
    this.growth = new BufferGrowth(budget.maxBytes() / STEPS, () -> loop.execute(this::enforce));
  }

  BufferGrowth growth() {
    return growth;
  }

  /** Returns freed memory to the budget, so that other loops can use it. */
  void tick() {
    if (reservedBytes > 0) {
      enforce();
    }
  }

  private void enforce() {
    growth.reset();
    UpperBound bound = new UpperBound();
    holders.forEach(holder -> holder.measure(bound));
    reserve(bound.bytes);
    if (!isOverLimit()) {
      return;
    }
    Usage usage = new Usage();
    holders.forEach(holder -> usage.count(holder, 1));
    reserve(usage.bytes);
    for (int round = 0; round < EVICTION_ROUNDS && isOverLimit(); round++) {
      for (Candidate candidate : candidates()) {
        usage.count(candidate.holder(), -1);
        candidate.holder().evict();
        usage.count(candidate.holder(), 1);
        reserve(usage.bytes);
        if (!isOverLimit()) {
          return;
        }
      }
    }
  }

  private void reserve(long bytes) {
    budget.reserve(bytes - reservedBytes);
    reservedBytes = bytes;
  }

  /** A loop may use more than its equal part while the others leave room. */
  private boolean isOverLimit() {
    return budget.isExceeded() && reservedBytes > budget.maxBytes() / loopCount.getAsInt();
  }

  private record Candidate(Holder holder, boolean isAnonymous, long bytes) {}

  private List<Candidate> candidates() {
    List<Candidate> candidates = new ArrayList<>();
    for (Holder holder : holders) {
      UpperBound own = new UpperBound();
      holder.measure(own);
      if (own.bytes > 0) {
        candidates.add(new Candidate(holder, holder.isAnonymous(), own.bytes));
      }
    }
    candidates.sort(
        Comparator.comparing(Candidate::isAnonymous)
            .thenComparingLong(Candidate::bytes)
            .reversed()
            .thenComparingLong(candidate -> candidate.holder().id()));
    return candidates;
  }

  /** Counts a frame for each connection that holds it, without visiting the frames. */
  private static final class UpperBound implements BufferMeter {
    long bytes;

    @Override
    public void addOwn(long ownBytes) {
      bytes += ownBytes;
    }

    @Override
    public void addShared(Iterable<byte[]> frames, int count, long textBytes) {
      bytes += textBytes + (long) count * FRAME_OVERHEAD_BYTES;
    }
  }

  /** Counts each frame once. */
  private static final class Usage implements BufferMeter {
    private final IdentityHashMap<byte[], int[]> references = new IdentityHashMap<>();
    private int sign;
    long bytes;

    /** Adds a connection's buffers with the sign 1, and subtracts them with -1. */
    void count(Holder holder, int newSign) {
      sign = newSign;
      holder.measure(this);
    }

    @Override
    public void addOwn(long ownBytes) {
      bytes += sign * ownBytes;
    }

    @Override
    public void addShared(Iterable<byte[]> frames, int count, long textBytes) {
      for (byte[] frame : frames) {
        int[] held = references.computeIfAbsent(frame, _ -> new int[1]);
        boolean wasHeld = held[0] > 0;
        held[0] += sign;
        boolean isFirstOrLast = wasHeld != (held[0] > 0);
        bytes +=
            sign * (long) (isFirstOrLast ? frame.length + FRAME_OVERHEAD_BYTES : REFERENCE_BYTES);
      }
    }
  }
}
