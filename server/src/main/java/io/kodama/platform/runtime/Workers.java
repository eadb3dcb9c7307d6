package io.kodama.platform.runtime;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Virtual threads that do what is due, one thing after the other, and look again after a second
 * when nothing is. What fails is due again.
 */
public final class Workers implements AutoCloseable {

  private static final Duration PERIOD = Duration.ofSeconds(1);

  /** Does one thing. */
  @FunctionalInterface
  public interface Task {

    /** Whether there was something to do. */
    boolean run() throws InterruptedException;
  }

  private final BackgroundJob job;
  private final int count;
  private final Task task;
  private final ExecutorService threads;

  /**
   * @param name of the threads, and in the log
   */
  public Workers(String name, int count, Task task) {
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
          Thread.sleep(PERIOD);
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

  /** What is under way is interrupted, and not waited for. */
  @Override
  public void close() {
    threads.shutdownNow();
  }
}
