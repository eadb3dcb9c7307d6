package io.kodama.platform.runtime;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Runs a task repeatedly on a dedicated virtual thread, as a {@link BackgroundJob}. A task that
 * throws runs again after the next period. Closing neither waits for the task nor interrupts it.
 */
public final class PeriodicTask implements AutoCloseable {

  private final BackgroundJob job;
  private final Duration period;
  private final Runnable task;
  private final CountDownLatch closed = new CountDownLatch(1);

  /**
   * @param period from the end of one run to the start of the next
   */
  public PeriodicTask(String name, Duration period, Runnable task) {
    this(new BackgroundJob(name), period, task);
  }

  /** Creates a task for an existing job. */
  public PeriodicTask(BackgroundJob job, Duration period, Runnable task) {
    this.job = job;
    this.period = period;
    this.task = task;
  }

  /** Starts the task, running it immediately. */
  public void start() {
    Thread.ofVirtual().name(job.name()).start(() -> repeat(Duration.ZERO));
  }

  /** Starts the task, running it first after one period. */
  public void startDelayed() {
    Thread.ofVirtual().name(job.name()).start(() -> repeat(period));
  }

  private void repeat(Duration initialDelay) {
    Duration pause = initialDelay;
    try {
      while (!closed.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
        job.run(this::runOnce);
        pause = period;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void runOnce() {
    try {
      task.run();
    } catch (RuntimeException e) {
      failed(e);
    }
  }

  /**
   * Reports a failure that the task has caught itself. After {@link #close} failures are expected,
   * because the task's resources are being closed, and are ignored.
   */
  public void failed(Exception failure) {
    if (closed.getCount() > 0) {
      job.failed(failure);
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
