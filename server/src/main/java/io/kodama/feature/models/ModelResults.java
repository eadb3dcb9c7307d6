package io.kodama.feature.models;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.RequestScope;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.Cancellation;
import io.kodama.platform.capacity.FairShare;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.capacity.OverloadException;
import io.kodama.platform.capacity.Requester;
import io.kodama.platform.http.ErrorReason;
import io.kodama.platform.runtime.Hashes;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Computes each result once, however many callers request it, and caches it in the memory of this
 * process. Thread-safe.
 *
 * @param <V> an immutable result
 */
public final class ModelResults<V> {
  /** Clients repeat a pending request within seconds, so older work has no reader. */
  static final Duration ABANDONED_AFTER = Duration.ofSeconds(45);

  static final Duration MAX_AGE = Duration.ofHours(6);
  private static final Duration MAX_WAIT = Duration.ofSeconds(10);
  static final int MAX_CHARACTERS = HeapShare.MODEL_RESULT_CACHE.count(Character.BYTES) / 3;

  /** The memory of an entry and its key, in characters. */
  private static final int ENTRY_WEIGHT = 150;

  private final ToIntFunction<V> weight;
  private final ModelQueue queue;
  private final Supplier<?> modelIdentity;
  private final Consumer<UserId> charge;
  private final InstantSource clock;
  private final FairShare waitingRequests;
  private final Cache<String, V> results;
  private final Map<String, Computation> unfinished = new ConcurrentHashMap<>();

  /** A call can fail between two requests of a client, so its failure waits for the next one. */
  private final Cache<String, Computation> unreportedFailures;

  /**
   * @param charge counts a call against a user's limit, or throws
   */
  ModelResults(
      String name,
      ToIntFunction<V> weight,
      ModelQueue queue,
      Supplier<?> modelIdentity,
      Consumer<UserId> charge,
      InstantSource clock) {
    this.weight = value -> ENTRY_WEIGHT + weight.applyAsInt(value);
    this.queue = queue;
    this.modelIdentity = modelIdentity;
    this.charge = charge;
    this.clock = clock;
    this.waitingRequests = new FairShare(name, FairShare.Limits.withoutQueue(512, 16));
    this.results =
        newCache(MAX_AGE, clock)
            .maximumWeight(MAX_CHARACTERS)
            .<String, V>weigher((_, value) -> this.weight.applyAsInt(value))
            .build();
    this.unreportedFailures =
        newCache(ABANDONED_AFTER, clock).maximumSize(ModelQueue.MAX_WAITING).build();
  }

  private static Caffeine<Object, Object> newCache(Duration maxAge, InstantSource clock) {
    return Caffeine.newBuilder()
        .executor(Runnable::run)
        .scheduler(Scheduler.systemScheduler()) // An idle cache must not keep a deleted text.
        .ticker(() -> TimeUnit.MILLISECONDS.toNanos(clock.millis()))
        .expireAfterWrite(maxAge);
  }

  /**
   * Returns the cached result, joins its computation, or queues the work. Check access first.
   *
   * @param payer the user whose daily limit and share of the queue new work uses
   * @param keyParts the room's ID and everything else that the result depends on. Lists are
   *     compared by their items, and other values by their text.
   * @return fails with the exception of the work, or with an {@link ApiException} if it was
   *     dropped. It is cancelled by {@link #cancelUnless}, and the next request then queues it
   *     again.
   * @throws ApiException 429 or 503, if the daily limit is reached or the queue is full
   */
  public CompletableFuture<V> get(UserId payer, List<?> keyParts, Callable<V> work) {
    String key = keyOf(keyParts);
    CompletableFuture<V> known = find(key);
    if (known != null) {
      return known;
    }
    queue.requireSpace(payer);
    charge.accept(payer);
    return findOrQueue(key, payer, work);
  }

  /** Like {@link #get}, but starts no work. */
  public Optional<CompletableFuture<V>> getIfKnown(List<?> keyParts) {
    return Optional.ofNullable(find(keyOf(keyParts)));
  }

  /**
   * Cancels the calling work if its text may no longer be sent. Access and text can change while
   * work is queued, so call this before each model call.
   *
   * @param isCurrent repeats the request's checks. An {@link ApiException} counts as false.
   */
  public static void cancelUnless(BooleanSupplier isCurrent) {
    boolean maySend;
    try {
      maySend = isCurrent.getAsBoolean();
    } catch (ApiException _) {
      maySend = false; // The error is about one reader, but others may share the work.
    }
    if (!maySend) {
      throw new CancellationException("The text may no longer be sent to the model.");
    }
  }

  private String keyOf(List<?> keyParts) {
    MessageDigest digest = Hashes.sha256();
    addTo(digest, List.of(modelIdentity.get(), keyParts));
    return HexFormat.of().formatHex(digest.digest());
  }

  private synchronized CompletableFuture<V> findOrQueue(
      String key, UserId payer, Callable<V> work) {
    CompletableFuture<V> known = find(key);
    if (known != null) {
      return known;
    }
    Computation computation = new Computation(key, work);
    unfinished.put(key, computation);
    try {
      queue.add(payer, computation);
    } catch (ApiException e) {
      unfinished.remove(key);
      throw e;
    }
    return computation;
  }

  /** A computation stores its outcome before it leaves {@link #unfinished}, so none is missed. */
  private synchronized @Nullable CompletableFuture<V> find(String key) {
    Computation computation = unfinished.get(key);
    if (computation != null) {
      computation.lastRequest = clock.instant();
      return computation;
    }
    V result = results.getIfPresent(key);
    return result != null
        ? CompletableFuture.completedFuture(result)
        : unreportedFailures.asMap().remove(key);
  }

  /**
   * Evicts the oldest results first. A full Caffeine cache would prefer those that were popular,
   * and reject the new ones before their readers request them.
   */
  private synchronized void store(String key, V result) {
    var size = results.policy().eviction().orElseThrow();
    var age = results.policy().expireAfterWrite().orElseThrow();
    long limit = Math.max(0, MAX_CHARACTERS - weight.applyAsInt(result));
    while (size.weightedSize().orElseThrow() > limit) {
      results.invalidateAll(age.oldest(1).keySet());
    }
    results.put(key, result);
  }

  private static void addTo(MessageDigest digest, @Nullable Object part) {
    if (part instanceof Collection<?> items) {
      digest.update(("[" + items.size() + ":").getBytes(UTF_8));
      items.forEach(item -> addTo(digest, item));
    } else {
      String text = String.valueOf(part);
      digest.update((text.length() + ":" + text).getBytes(UTF_8));
    }
  }

  /**
   * Waits until all futures are done, the client leaves, or ten seconds have passed. The request
   * gives up its slot of {@code http.max-requests}. Do not call it in a transaction, or in a GET
   * handler, which cannot give up its slot. The caller must report the failed futures.
   *
   * @throws ApiException 429 or 503, if too many requests are waiting
   */
  public void awaitBriefly(Collection<CompletableFuture<V>> futures) {
    if (!futures.stream().allMatch(CompletableFuture::isDone)) {
      CountDownLatch wakeUp = new CountDownLatch(1);
      try (var _ = RequestScope.moveTo(waitingRequests, Requester.current().owner())) {
        var _ =
            CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new))
                .whenComplete((_, _) -> wakeUp.countDown());
        Cancellation.current().onCancel(wakeUp::countDown);
        var _ = wakeUp.await(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS);
      } catch (OverloadException e) {
        throw ApiException.of(e).withReason(ErrorReason.MODEL_BUSY);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    for (CompletableFuture<V> future : futures) {
      if (future.isCompletedExceptionally() && future instanceof ModelResults<?>.Computation seen) {
        seen.markReported();
      }
    }
  }

  /** Its failure counts as reported when {@link #join} or {@link #awaitBriefly} has seen it. */
  private final class Computation extends CompletableFuture<V> implements ModelQueue.Task {
    final String key;
    final Callable<V> work;
    volatile Instant lastRequest = clock.instant();

    Computation(String key, Callable<V> work) {
      this.key = key;
      this.work = work;
    }

    @Override
    public void run() {
      try {
        V result = work.call();
        store(key, result);
        unfinished.remove(key);
        complete(result);
      } catch (CancellationException _) {
        unfinished.remove(key);
        cancel(false);
      } catch (Exception | Error e) {
        unreportedFailures.put(key, this);
        unfinished.remove(key);
        completeExceptionally(e);
      }
    }

    @Override
    public V join() {
      try {
        return super.join();
      } catch (CompletionException e) {
        markReported();
        throw e;
      }
    }

    private void markReported() {
      unreportedFailures.asMap().remove(key, this);
    }

    @Override
    public boolean isAbandoned() {
      return clock.instant().isAfter(lastRequest.plus(ABANDONED_AFTER));
    }

    @Override
    public void drop() {
      unfinished.remove(key);
      completeExceptionally(ModelQueue.busy());
    }
  }
}
