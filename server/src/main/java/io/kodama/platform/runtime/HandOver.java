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
 * Runs callbacks on one thread, one at a time, in submission order, so that a slow callback delays
 * only others of its kind and not the I/O threads. The queue is bounded only by how much work the
 * owner keeps in flight. Thread-safe and non-blocking.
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

  /** Runs a task on the thread and logs any exception. Does nothing after {@link #close}. */
  public void run(Runnable event) {
    try {
      thread.execute(() -> guarded(event));
    } catch (RejectedExecutionException closed) {
      LOG.atDebug().log("not handed over: closed");
    }
  }

  /**
   * Runs a supplier on the thread and completes there with its result. Completes exceptionally
   * after {@link #close}.
   */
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
   * Returns a future that completes on the thread with the outcome of another stage, or
   * exceptionally after {@link #close}.
   *
   * @param first receives the result on the thread, before any dependent action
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

  /** Rejects new tasks. Already submitted tasks still run. Idempotent. */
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
