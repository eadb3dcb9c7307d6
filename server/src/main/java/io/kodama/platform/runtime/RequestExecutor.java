package io.kodama.platform.runtime;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs each blocking task at once: on a pooled platform thread if one is free, and otherwise on a
 * new virtual thread. Thread-safe.
 *
 * <p>Platform threads are cheaper for short requests. A database round trip wakes one thread
 * instead of three (the poller, the timer and a carrier), and the thread-local buffers of Jackson
 * are reused. The virtual threads ensure that slow tasks, such as uploads, never delay other tasks.
 */
public final class RequestExecutor implements Executor, AutoCloseable {
  private static final long IDLE_SECONDS = 30;

  private final ExecutorService overflow;
  private final ExecutorService pool;

  /**
   * @param name the prefix of the thread names
   * @param platformThreads the maximum number of platform threads; idle ones exit
   */
  public RequestExecutor(String name, int platformThreads) {
    ExecutorService virtualThreads =
        Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name(name + "-v", 0).factory());
    overflow = virtualThreads;
    pool =
        new ThreadPoolExecutor(
            0,
            platformThreads,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().name(name + "-", 0).daemon().factory(),
            (task, _) -> virtualThreads.execute(task));
  }

  @Override
  public void execute(Runnable task) {
    pool.execute(task);
  }

  /** Rejects new tasks and interrupts the running ones, without waiting for them. */
  @Override
  public void close() {
    overflow.shutdownNow();
    pool.shutdownNow();
  }
}
