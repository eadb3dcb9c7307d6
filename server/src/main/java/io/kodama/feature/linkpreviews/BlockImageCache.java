package io.kodama.feature.linkpreviews;

import com.github.benmanes.caffeine.cache.AsyncCache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import io.kodama.core.rest.ApiException;
import io.kodama.platform.outbound.FairShareLimiter;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/**
 * Keeps downloaded images and failures in memory. Concurrent requests share one download.
 * Thread-safe; blocks.
 */
final class BlockImageCache {
  private static final long MAX_BYTES = Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 20);
  private static final Duration IMAGE_LIFETIME = Duration.ofHours(1);
  private static final Duration FAILURE_LIFETIME = Duration.ofSeconds(30);

  /** Covers the longest URL, and limits the number of failures. */
  private static final int ENTRY_BYTES = 8 * 1024;

  private final PreviewLoader loader;
  private final FairShareLimiter<String> waitingByHost;
  private final AsyncCache<URI, Optional<byte[]>> images =
      Caffeine.newBuilder()
          .maximumWeight(MAX_BYTES)
          .weigher(
              (URI _, Optional<byte[]> image) ->
                  ENTRY_BYTES + image.map(bytes -> bytes.length).orElse(0))
          .expireAfter(
              Expiry.creating(
                  (URI _, Optional<byte[]> image) ->
                      image.isPresent() ? IMAGE_LIFETIME : FAILURE_LIFETIME))
          .executor(Thread::startVirtualThread)
          .buildAsync();

  /**
   * @param maxWaiting the number of callers that can wait for downloads; others get 503
   */
  BlockImageCache(PreviewLoader loader, int maxWaiting) {
    this.loader = loader;
    this.waitingByHost = new FairShareLimiter<>(maxWaiting, maxWaiting);
  }

  /** Returns the re-encoded image, or empty if it cannot be loaded. */
  Optional<byte[]> get(URI url) {
    var cached = images.getIfPresent(url);
    if (cached != null && cached.isDone()) {
      return cached.join();
    }
    if (!waitingByHost.tryAcquire(url.getHost())) {
      throw ApiException.busy(
          "The server is downloading too many images. Try again later.", Duration.ofSeconds(3));
    }
    try {
      return images.get(url, this::load).join();
    } finally {
      waitingByHost.release(url.getHost());
    }
  }

  private Optional<byte[]> load(URI url) {
    try {
      return loader.loadImage(url);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
