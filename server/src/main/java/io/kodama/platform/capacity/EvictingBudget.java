package io.kodama.platform.capacity;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summingLong;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Limits memory that a stalled client could hold for long. When the budget is exceeded, it evicts
 * holders instead of rejecting the newcomer: those of the owner that holds the most, and among them
 * those with the greatest product of size and age. A prompt client is therefore served even if it
 * shares its address with stalled ones. Thread-safe; never waits.
 */
public final class EvictingBudget {

  /** One user of the budget, such as a connection. */
  public abstract static class Holder implements AutoCloseable {
    private final EvictingBudget budget;
    private long bytes;
    private long sinceNanos;
    private boolean isListed;
    private boolean isClosed;

    protected Holder(EvictingBudget budget) {
      this.budget = budget;
    }

    /** Returns the key of the client. Called only during an eviction, on any thread. */
    protected abstract Object owner();

    /** Frees the memory. Called at most once, on any thread, and must not block. */
    protected abstract void evict();

    /**
     * Sets the size, which may evict this or other holders. The age counts from the last time that
     * the size was 0. No holder counts as more than a quarter of the budget, so that a small heap
     * cannot reject a valid item forever.
     */
    public final void hold(long size) {
      long growth;
      synchronized (this) {
        if (isClosed || size == bytes) {
          return;
        }
        if (!isListed) {
          isListed = budget.holders.add(this);
        }
        if (bytes == 0) {
          sinceNanos = budget.nanoTime.getAsLong();
        }
        growth = Math.min(size, budget.maxBytes / 4) - bytes;
        bytes += growth;
      }
      if (budget.usedBytes.addAndGet(growth) > budget.maxBytes && growth > 0) {
        budget.selectVictims().forEach(Holder::evict);
      }
    }

    /** Leaves the budget permanently. Idempotent. */
    @Override
    public void close() {
      leave();
    }

    /** Returns false if the holder had already left. */
    protected final synchronized boolean leave() {
      if (isClosed) {
        return false;
      }
      isClosed = true;
      if (isListed) {
        budget.holders.remove(this);
        budget.usedBytes.addAndGet(-bytes);
      }
      return true;
    }

    private synchronized Candidate describe(long nowNanos) {
      return new Candidate(this, owner(), bytes, (double) bytes * (nowNanos - sinceNanos));
    }
  }

  private record Candidate(Holder holder, Object owner, long bytes, double byteNanos) {}

  private final long maxBytes;
  private final LongSupplier nanoTime;
  private final AtomicLong usedBytes = new AtomicLong();
  private final Set<Holder> holders = ConcurrentHashMap.newKeySet();

  public EvictingBudget(long maxBytes) {
    this(maxBytes, System::nanoTime);
  }

  EvictingBudget(long maxBytes, LongSupplier nanoTime) {
    this.maxBytes = maxBytes;
    this.nanoTime = nanoTime;
  }

  public long usedBytes() {
    return usedBytes.get();
  }

  /** Frees a tenth of the budget, so that the holders are sorted only once for many newcomers. */
  private synchronized List<Holder> selectVictims() {
    List<Holder> victims = new ArrayList<>();
    if (usedBytes.get() > maxBytes) {
      for (Candidate next : sortedCandidates()) {
        if (usedBytes.get() <= maxBytes - maxBytes / 10) {
          break;
        }
        if (next.holder().leave()) {
          victims.add(next.holder());
        }
      }
    }
    return victims;
  }

  private List<Candidate> sortedCandidates() {
    long now = nanoTime.getAsLong();
    List<Candidate> all =
        holders.stream().map(one -> one.describe(now)).filter(one -> one.bytes() > 0).toList();
    Map<Object, Long> bytesByOwner =
        all.stream().collect(groupingBy(Candidate::owner, summingLong(Candidate::bytes)));
    return all.stream()
        .sorted(
            Comparator.comparingLong((Candidate one) -> bytesByOwner.getOrDefault(one.owner(), 0L))
                .thenComparingDouble(Candidate::byteNanos)
                .reversed())
        .toList();
  }
}
