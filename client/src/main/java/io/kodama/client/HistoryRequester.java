package io.kodama.client;

import io.kodama.client.frame.ServerFrame;
import io.kodama.client.frame.ServerFrame.SyncPage;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Queues {@code sync} requests in {@link PendingSyncs}, for the application and for the {@link
 * MessageSequencer}, and retries or fails those of the application. Thread-safe.
 */
final class HistoryRequester {

  /** Maximum retries of an application's history request after temporary rejections. */
  private static final int MAX_RETRIES = 5;

  private final OutboundLock lock;
  private final PendingSyncs syncs;
  private final RandomGenerator random;

  HistoryRequester(OutboundLock lock, PendingSyncs syncs, RandomGenerator random) {
    this.lock = lock;
    this.syncs = syncs;
    this.random = random;
  }

  /** Requests a page for the application. Fails immediately if there is no connection. */
  CompletionStage<SyncPage> request(String roomId, long afterSeq, int limit) {
    return lock.updateAndGet(() -> enqueue(roomId, afterSeq, limit)).minimalCompletionStage();
  }

  private CompletableFuture<SyncPage> enqueue(String roomId, long afterSeq, int limit) {
    KodamaException stopReason = lock.stopReason();
    if (stopReason != null) {
      return CompletableFuture.failedFuture(stopReason);
    }
    if (!lock.isConnected()) {
      return CompletableFuture.failedFuture(new DisconnectedException("not connected"));
    }
    CompletableFuture<SyncPage> future = new CompletableFuture<>();
    return syncs.enqueue(roomId, afterSeq, limit, future)
        ? future
        : CompletableFuture.failedFuture(
            new TooManyRequestsException("too many pending history requests"));
  }

  /** See {@link MessageSequencer.SyncRequester#requestSync}. */
  boolean requestSync(String roomId, long afterSeq, int failures, Duration notBefore) {
    return lock.updateAndGet(
        () -> {
          if (lock.isConnected()) {
            syncs.schedule(roomId, afterSeq, retryAt(notBefore, failures));
          }
          return lock.isConnected();
        });
  }

  /** Returns the request that a history page answers, or null if there is none. */
  PendingSyncs.@Nullable Request onResponse(String roomId) {
    return lock.updateAndGet(() -> syncs.onResponse(roomId));
  }

  /**
   * Handles a rejection that is not for a message. Retries or fails an application's history
   * request.
   *
   * @return the rejected request, or null if there is none
   */
  PendingSyncs.@Nullable Request onRejected(ServerFrame.Refusal rejection) {
    PendingSyncs.Request request =
        lock.updateAndGet(
            () -> {
              PendingSyncs.Request rejected = syncs.onRejected(rejection.roomId());
              if (rejected != null && rejected.future() != null && canRetry(rejected, rejection)) {
                syncs.retry(
                    rejected, retryAt(Rejections.retryAfter(rejection), rejected.rejections() + 1));
              }
              return rejected;
            });
    if (request != null && request.future() != null && !canRetry(request, rejection)) {
      request.future().completeExceptionally(Rejections.toException(rejection));
    }
    return request;
  }

  private static boolean canRetry(PendingSyncs.Request request, ServerFrame.Refusal rejection) {
    return rejection.code().temporary() && request.rejections() < MAX_RETRIES;
  }

  private long retryAt(Duration notBefore, int failures) {
    return System.nanoTime()
        + notBefore.plus(MessageSequencer.retryDelay(failures, random)).toNanos();
  }

  /**
   * Removes all requests after a disconnect. Requires the lock.
   *
   * @return an action that fails their futures, to be run after the lock is released
   */
  Runnable onDisconnected(boolean responseTimedOut) {
    long inFlight = syncs.inFlightCount();
    List<PendingSyncs.Request> lost = syncs.clear();
    return () -> {
      for (int i = 0; i < lost.size(); i++) {
        CompletableFuture<SyncPage> future = lost.get(i).future();
        if (future != null) {
          future.completeExceptionally(
              responseTimedOut && i < inFlight
                  ? new RequestTimeoutException(
                      "the history request for room " + lost.get(i).roomId() + " timed out")
                  : new DisconnectedException("the connection was lost"));
        }
      }
    };
  }
}
