package io.kodama.core.api.history;

import com.github.benmanes.caffeine.cache.AsyncCache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.github.benmanes.caffeine.cache.Scheduler;
import com.github.benmanes.caffeine.cache.Ticker;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Keeps encoded pages within limits of size and age. Thread-safe. */
final class PageCache {

  /** Limits how long deleted text stays in memory, and a manual change in the database unseen. */
  static final Duration MAX_AGE = Duration.ofMinutes(5);

  /** An unused cache is dropped before {@code HeapSizer} shrinks the heap of the idle server. */
  static final Duration IDLE_TIMEOUT = Duration.ofSeconds(25);

  private static final long MAX_BYTES = 32L << 20;
  private static final int HEAP_FRACTION = 16;

  /** The result of a lookup. It is a hit unless the caller itself loaded the page. */
  record Lookup(EncodedPage page, boolean isHit) {}

  /** Has at most one entry, so that all pages expire together when none is requested. */
  private final LoadingCache<PageCache, AsyncCache<PageKey, EncodedPage>> active;

  PageCache() {
    this(
        Math.min(MAX_BYTES, Runtime.getRuntime().maxMemory() / HEAP_FRACTION),
        Ticker.systemTicker());
  }

  PageCache(long maxBytes, Ticker ticker) {
    active =
        builder(ticker)
            .expireAfterAccess(IDLE_TIMEOUT)
            .scheduler(Scheduler.systemScheduler())
            .build(_ -> createPages(maxBytes, ticker));
  }

  private static AsyncCache<PageKey, EncodedPage> createPages(long maxBytes, Ticker ticker) {
    return builder(ticker)
        .expireAfterWrite(MAX_AGE)
        .maximumWeight(maxBytes)
        .weigher((PageKey _, EncodedPage page) -> page.sizeBytes())
        .buildAsync();
  }

  /** Maintenance runs on the calling thread, which costs less than waking another. */
  private static Caffeine<Object, Object> builder(Ticker ticker) {
    return Caffeine.newBuilder().ticker(ticker).executor(Runnable::run);
  }

  /**
   * Returns the cached page, or loads it on the calling thread without holding a lock. Concurrent
   * callers wait for that load. If it fails, each of them loads the page itself.
   */
  Lookup get(PageKey key, Supplier<EncodedPage> loader) {
    CompletableFuture<EncodedPage> load = new CompletableFuture<>();
    CompletableFuture<EncodedPage> existing = active.get(this).asMap().putIfAbsent(key, load);
    if (existing != null) {
      try {
        return new Lookup(existing.join(), true);
      } catch (CancellationException _) {
        return new Lookup(loader.get(), false);
      }
    }
    try {
      EncodedPage page = loader.get();
      load.complete(page);
      return new Lookup(page, false);
    } catch (RuntimeException | Error e) {
      load.cancel(false); // Caffeine would log any other failure a second time
      throw e;
    }
  }

  /** Does not count as a use of the cache. */
  long sizeBytes() {
    AsyncCache<PageKey, EncodedPage> pages = active.policy().getIfPresentQuietly(this);
    return pages == null
        ? 0
        : pages.synchronous().policy().eviction().orElseThrow().weightedSize().orElseThrow();
  }
}
