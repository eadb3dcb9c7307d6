package io.kodama.platform.runtime;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One thread that hands events and results to others, one at a time, in the order in which it was
 * given them; so that whose code is slow slows its own kind only, and not the I/O. What waits is
 * bounded by what its owner lets be under way. Thread-safe; no call blocks.
 */
public final class HandOver implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(HandOver.class);

  private final BackgroundJob job;
  private final ExecutorService thread;

  public HandOver(String threadName) {
    this.job = new BackgroundJob(threadName);
    this.thread =
        Executors.newSingleThreadExecutor(Thread.ofPlatform().name(threadName).daemon().factory());
  }

  /** Runs it on the thread; what it throws is logged. After {@link #close} it is not run. */
  public void run(Runnable event) {
    try {
      thread.execute(() -> guarded(event));
    } catch (RejectedExecutionException closed) {
      LOG.atDebug().log("not handed over: closed");
    }
  }

  /** Completes on the thread with what is supplied there; exceptionally after {@link #close}. */
  public <T> CompletableFuture<T> call(Supplier<T> answer) {
    CompletableFuture<T> handed = new CompletableFuture<>();
    try {
      thread.execute(() -> handed.completeAsync(answer, Runnable::run));
    } catch (RejectedExecutionException closed) {
      handed.completeExceptionally(new IllegalStateException("closed", closed));
    }
    return handed;
  }

  /**
   * Completes on the thread as the other does; exceptionally after {@link #close}.
   *
   * @param first gets the result before anybody else, on the thread
   */
  public <T> CompletableFuture<T> after(CompletionStage<T> other, Consumer<T> first) {
    CompletableFuture<T> handed = new CompletableFuture<>();
    other.whenComplete(
        (result, failure) -> {
          try {
            thread.execute(
                () -> {
                  if (failure != null) {
                    handed.completeExceptionally(failure);
                  } else {
                    guarded(() -> first.accept(result));
                    handed.complete(result);
                  }
                });
          } catch (RejectedExecutionException closed) {
            handed.completeExceptionally(new IllegalStateException("closed", closed));
          }
        });
    return handed;
  }

  /** Takes nothing more; what was given before is still run. Idempotent. */
  @Override
  public void close() {
    thread.shutdown();
  }

  private void guarded(Runnable event) {
    try {
      event.run();
    } catch (RuntimeException | Error e) {
      job.failed(e);
    }
  }
}
