package io.kodama.feature.linkpreviews;

import com.github.benmanes.caffeine.cache.AsyncCache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.RequestScope;
import io.kodama.platform.capacity.FairShare;
import io.kodama.platform.capacity.FairShare.Limits;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.outbound.FairShareLimiter;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/**
 * Keeps downloaded images and failures in memory. Concurrent requests share one download.
 * Thread-safe; blocks.
 */
final class BlockImageCache {
  private static final long MAX_BYTES = Math.min(64 << 20, HeapShare.IMAGE_CACHE.bytes());
  private static final Duration IMAGE_LIFETIME = Duration.ofHours(1);
  private static final Duration MAX_WAIT = Duration.ofSeconds(10);
  private static final Duration FAILURE_LIFETIME = Duration.ofSeconds(30);

  /** Covers the longest URL, and limits the number of failures. */
  private static final int ENTRY_BYTES = 8 * 1024;

  private final PreviewLoader loader;
  private final FairShareLimiter<String> waitingByHost;
  private final FairShare waitingByReader;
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
   * @param maxWaiting the number of callers that can wait for running downloads
   */
  BlockImageCache(PreviewLoader loader, int maxWaiting) {
    this.loader = loader;
    this.waitingByHost = new FairShareLimiter<>(maxWaiting, maxWaiting);
    this.waitingByReader =
        new FairShare(
            "image downloads",
            new Limits(maxWaiting, Math.ceilDiv(maxWaiting, 4), 256, 128, MAX_WAIT));
  }

  /**
   * Returns the re-encoded image, or empty if it cannot be loaded.
   *
   * @param reader the user or network whose share a download uses
   */
  Optional<byte[]> get(URI url, Object reader) {
    var cached = images.getIfPresent(url);
    if (cached != null && cached.isDone()) {
      return cached.join();
    }
    try (var _ = RequestScope.moveTo(waitingByReader, reader)) {
      return download(url);
    }
  }

  private Optional<byte[]> download(URI url) {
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
