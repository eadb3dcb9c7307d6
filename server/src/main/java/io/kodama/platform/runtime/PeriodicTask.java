package io.kodama.platform.runtime;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Runs a task repeatedly on a dedicated virtual thread, as a {@link BackgroundJob}. A task that
 * throws runs again after the next period. Closing neither waits for the task nor interrupts it.
 */
public final class PeriodicTask implements AutoCloseable {

  private final BackgroundJob job;
  private final Duration period;
  private final ChangeSignal changes;
  private final BooleanSupplier task;
  private final CountDownLatch closed = new CountDownLatch(1);
  private boolean idle;

  /**
   * @param period from the end of one run to the start of the next
   */
  public PeriodicTask(String name, Duration period, Runnable task) {
    this(new BackgroundJob(name), period, task);
  }

  /** Creates a task for an existing job. */
  public PeriodicTask(BackgroundJob job, Duration period, Runnable task) {
    this(
        job,
        period,
        new ChangeSignal(),
        () -> {
          task.run();
          return true;
        });
  }

  /**
   * Creates a task that stops polling while it is idle. It then runs after each change, and twice a
   * minute.
   *
   * @param task returns false if it is idle: nothing becomes due within {@link
   *     ChangeSignal#LOOKAHEAD} unless the data changes
   */
  public PeriodicTask(String name, Duration period, ChangeSignal changes, BooleanSupplier task) {
    this(new BackgroundJob(name), period, changes, task);
  }

  private PeriodicTask(
      BackgroundJob job, Duration period, ChangeSignal changes, BooleanSupplier task) {
    this.job = job;
    this.period = period;
    this.changes = changes;
    this.task = task;
  }

  /** Creates a task that is idle after each successful run, because only a change gives it work. */
  public static PeriodicTask onChange(
      String name, Duration period, ChangeSignal changes, Runnable task) {
    return new PeriodicTask(
        name,
        period,
        changes,
        () -> {
          task.run();
          return false;
        });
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
    try {
      closed.await(initialDelay.toMillis(), TimeUnit.MILLISECONDS);
      while (closed.getCount() > 0) {
        ChangeSignal.Change change = changes.next();
        idle = false;
        job.run(this::runOnce);
        if (!closed.await(period.toMillis(), TimeUnit.MILLISECONDS) && idle) {
          change.await();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void runOnce() {
    try {
      idle = !task.getAsBoolean();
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
    changes.signal();
  }
}
