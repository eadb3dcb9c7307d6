package io.kodama.client;

import io.kodama.client.TokenSupplier.Need;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Calls the token supplier on a virtual thread, with a timeout. Caches the latest token for HTTP
 * requests.
 */
final class TokenFetcher {

  private final TokenSupplier supplier;
  private final Duration timeout;
  private final TimeSource time;
  private final AtomicReference<@Nullable FutureTask<AccessToken>> currentTask =
      new AtomicReference<>();
  private volatile String latestToken = "";
  private volatile boolean stopped;

  TokenFetcher(TokenSupplier supplier, Duration timeout, TimeSource time) {
    this.supplier = supplier;
    this.timeout = timeout;
    this.time = time;
  }

  String latestToken() {
    return latestToken;
  }

  /** Cancels the current request and all future ones. */
  void stop() {
    stopped = true;
    FutureTask<AccessToken> task = currentTask.get();
    if (task != null) {
      task.cancel(true);
    }
  }

  /**
   * Returns a token from the supplier.
   *
   * @throws UnauthenticatedException if no token can ever be obtained
   * @throws java.util.concurrent.CancellationException if stopped
   * @throws Exception the supplier's exception, or {@link TimeoutException}
   */
  AccessToken fetch(Need need) throws Exception {
    Duration limit = time.realTime(timeout);
    FutureTask<AccessToken> task = new FutureTask<>(() -> supplier.token(need));
    currentTask.set(task);
    if (stopped) {
      task.cancel(true);
    }
    Thread.ofVirtual().name("kodama-token").start(task);
    try {
      AccessToken token = task.get(limit.toNanos(), TimeUnit.NANOSECONDS);
      latestToken = token.value();
      return token;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Exception cause) {
        throw cause;
      }
      throw e;
    } finally {
      task.cancel(true);
      currentTask.compareAndSet(task, null);
    }
  }
}
