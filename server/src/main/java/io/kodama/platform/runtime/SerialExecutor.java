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
public final class SerialExecutor implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(SerialExecutor.class);

  private final BackgroundJob job;
  private final ExecutorService executor;

  public SerialExecutor(String threadName) {
    this.job = new BackgroundJob(threadName);
    this.executor =
        Executors.newSingleThreadExecutor(Thread.ofPlatform().name(threadName).daemon().factory());
  }

  /** Runs a task on the thread and logs any exception. Does nothing after {@link #close}. */
  public void execute(Runnable task) {
    try {
      executor.execute(() -> runGuarded(task));
    } catch (RejectedExecutionException closed) {
      LOG.atDebug().log("Task rejected: the executor is closed");
    }
  }

  /**
   * Runs a supplier on the thread and completes there with its result. Completes exceptionally
   * after {@link #close}.
   */
  public <T> CompletableFuture<T> supply(Supplier<T> supplier) {
    CompletableFuture<T> future = new CompletableFuture<>();
    try {
      executor.execute(() -> future.completeAsync(supplier, Runnable::run));
    } catch (RejectedExecutionException closed) {
      future.completeExceptionally(new IllegalStateException("closed", closed));
    }
    return future;
  }

  /**
   * Returns a future that completes on the thread with the outcome of another stage, or
   * exceptionally after {@link #close}.
   *
   * @param onResult receives the result on the thread, before any dependent action
   */
  public <T> CompletableFuture<T> relay(CompletionStage<T> other, Consumer<T> onResult) {
    CompletableFuture<T> future = new CompletableFuture<>();
    other.whenComplete(
        (result, failure) -> {
          try {
            executor.execute(
                () -> {
                  if (failure != null) {
                    future.completeExceptionally(failure);
                  } else {
                    runGuarded(() -> onResult.accept(result));
                    future.complete(result);
                  }
                });
          } catch (RejectedExecutionException closed) {
            future.completeExceptionally(new IllegalStateException("closed", closed));
          }
        });
    return future;
  }

  /** Rejects new tasks. Already submitted tasks still run. Idempotent. */
  @Override
  public void close() {
    executor.shutdown();
  }

  private void runGuarded(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      job.failed(e);
    }
  }
}
