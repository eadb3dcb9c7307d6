package io.kodama.platform.db;

import com.github.benmanes.caffeine.cache.AsyncCache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.github.benmanes.caffeine.cache.Scheduler;
import com.github.benmanes.caffeine.cache.Ticker;
import io.kodama.platform.capacity.HeapShare;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Keeps the results of reads within limits of size and age. Nothing is invalidated, so a caller
 * must read a version first and use only a result for that version. Thread-safe.
 */
public final class ReadCache<K, V> {

  /** Limits how long deleted text stays in memory, and a manual change in the database unseen. */
  static final Duration MAX_AGE = Duration.ofMinutes(5);

  /** An unused cache is dropped before {@code HeapSizer} shrinks the heap of the idle server. */
  static final Duration IDLE_TIMEOUT = Duration.ofSeconds(25);

  private static final long MAX_BYTES = 32L << 20;

  /** The result of a lookup. It is a hit unless the caller itself loaded the value. */
  public record Lookup<V>(V value, boolean isHit) {}

  /** Holds at most one cache, so that all entries expire together when none is requested. */
  private final LoadingCache<ReadCache<K, V>, AsyncCache<K, V>> active;

  public ReadCache(HeapShare share, ToIntFunction<V> sizeBytes) {
    this(sizeBytes, Math.min(MAX_BYTES, share.bytes()), Ticker.systemTicker());
  }

  ReadCache(ToIntFunction<V> sizeBytes, long maxBytes, Ticker ticker) {
    active =
        builder(ticker)
            .expireAfterAccess(IDLE_TIMEOUT)
            .scheduler(Scheduler.systemScheduler())
            .build(_ -> createEntries(sizeBytes, maxBytes, ticker));
  }

  private static <K, V> AsyncCache<K, V> createEntries(
      ToIntFunction<V> sizeBytes, long maxBytes, Ticker ticker) {
    return builder(ticker)
        .expireAfterWrite(MAX_AGE)
        .maximumWeight(maxBytes)
        .weigher((K _, V value) -> sizeBytes.applyAsInt(value))
        .buildAsync();
  }

  /** Maintenance runs on the calling thread, which costs less than waking another. */
  private static Caffeine<Object, Object> builder(Ticker ticker) {
    return Caffeine.newBuilder().ticker(ticker).executor(Runnable::run);
  }

  /**
   * Returns the cached value, or loads it on the calling thread without holding a lock. Concurrent
   * callers wait for that load. If it fails, each of them loads the value itself.
   */
  public Lookup<V> get(K key, Supplier<V> loader) {
    CompletableFuture<V> load = new CompletableFuture<>();
    CompletableFuture<V> existing = active.get(this).asMap().putIfAbsent(key, load);
    if (existing != null) {
      try {
        return new Lookup<>(existing.join(), true);
      } catch (CancellationException _) {
        return new Lookup<>(loader.get(), false);
      }
    }
    try {
      V value = loader.get();
      load.complete(value);
      return new Lookup<>(value, false);
    } catch (RuntimeException | Error e) {
      load.cancel(false); // Caffeine would log any other failure a second time
      throw e;
    }
  }

  public Optional<V> find(K key) {
    return Optional.ofNullable(active.get(this).synchronous().getIfPresent(key));
  }

  public void put(K key, V value) {
    active.get(this).synchronous().put(key, value);
  }

  public void remove(K key) {
    active.get(this).synchronous().invalidate(key);
  }

  /**
   * Runs a comparison of a hit with the store, for an {@code assert}. It uses another thread, so
   * that its statements are not attributed to the request. A failed read proves nothing.
   */
  public static boolean shadowRead(Supplier<Boolean> matchesStore) {
    return CompletableFuture.supplyAsync(matchesStore, Thread::startVirtualThread)
        .exceptionally(_ -> true)
        .join();
  }

  /** Does not count as a use of the cache. */
  public long sizeBytes() {
    AsyncCache<K, V> entries = active.policy().getIfPresentQuietly(this);
    return entries == null
        ? 0
        : entries.synchronous().policy().eviction().orElseThrow().weightedSize().orElseThrow();
  }
}
