package io.kodama.platform.runtime;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A pool of virtual threads that each process due items one at a time, and poll again after a
 * second when there are none. A failed item becomes due again.
 */
public final class PollingWorkerPool implements AutoCloseable {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /** Processes one item. */
  @FunctionalInterface
  public interface Task {

    /** Returns true if there was an item to process. */
    boolean run() throws InterruptedException;
  }

  private final BackgroundJob job;
  private final int count;
  private final Task task;
  private final ExecutorService threads;

  /**
   * @param name used for the threads and in the log
   */
  public PollingWorkerPool(String name, int count, Task task) {
    this.job = new BackgroundJob(name);
    this.count = count;
    this.task = task;
    this.threads =
        Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name(name + "-", 0).factory());
  }

  public void start() {
    for (int i = 0; i < count; i++) {
      threads.execute(this::work);
    }
  }

  private void work() {
    try {
      while (!Thread.interrupted()) {
        if (!step()) {
          Thread.sleep(POLL_INTERVAL);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean step() throws InterruptedException {
    try {
      return task.run();
    } catch (RuntimeException | Error e) {
      if (!threads.isShutdown()) {
        job.failed(e);
      }
      return false;
    }
  }

  /** Interrupts running tasks without waiting for them. */
  @Override
  public void close() {
    threads.shutdownNow();
  }
}
