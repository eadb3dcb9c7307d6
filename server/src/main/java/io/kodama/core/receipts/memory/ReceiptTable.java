package io.kodama.core.receipts.memory;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The highest sequence number per key, in two generations. The older one is discarded when the
 * newer one reaches its age or size limit. Thread-safe.
 */
final class ReceiptTable<K> {
  private record Generations<K>(Map<K, Long> newer, Map<K, Long> older, long sinceNanos) {}

  private final LongSupplier nanoClock;
  private final long retentionNanos;
  private final int generationSize;
  private volatile Generations<K> generations;

  ReceiptTable(LongSupplier nanoClock, Duration retention, int generationSize) {
    this.nanoClock = nanoClock;
    this.retentionNanos = retention.toNanos();
    this.generationSize = generationSize;
    this.generations =
        new Generations<>(new ConcurrentHashMap<>(), Map.of(), nanoClock.getAsLong());
  }

  void advance(K key, long seq) {
    current().newer().merge(key, seq, Math::max);
  }

  long get(K key) {
    Generations<K> snapshot = current();
    return Math.max(snapshot.newer().getOrDefault(key, 0L), snapshot.older().getOrDefault(key, 0L));
  }

  private Generations<K> current() {
    long now = nanoClock.getAsLong();
    Generations<K> snapshot = generations;
    if (now - snapshot.sinceNanos() < retentionNanos && snapshot.newer().size() < generationSize) {
      return snapshot;
    }
    synchronized (this) {
      if (generations.equals(snapshot)) {
        generations = new Generations<>(new ConcurrentHashMap<>(), snapshot.newer(), now);
      }
      return generations;
    }
  }
}
