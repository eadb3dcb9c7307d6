package io.kodama.feature.integrations.outgoing;

import io.kodama.platform.runtime.BackgroundJob;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Runs each leased delivery on a separate virtual thread, so a slow receiver delays only its own
 * events. Thread-safe.
 *
 * @param <T> a lease on one receiver's events
 */
public final class LeaseDispatcher<T> implements AutoCloseable {

  /** Maximum number of delivery runs that use the database concurrently. */
  private static final int MAX_DB_CONNECTIONS = 4;

  /** The work to dispatch. Only {@link #deliver} is called concurrently. */
  public interface Deliveries<T> {

    /** Leases a receiver with pending events and takes a slot. Empty if none can start. */
    Optional<T> leaseNext();

    /** Delivers events and ends the lease. If it throws, the lease expires instead. */
    void deliver(T lease, DatabasePermit database) throws InterruptedException;

    void releaseSlot(T lease);

    boolean isIdle();
  }

  /** A call that waits for a receiver. */
  @FunctionalInterface
  public interface RemoteCall<R> {
    R call() throws InterruptedException;
  }

  /** The right to use the database. A run holds it except while it waits for its receiver. */
  public static final class DatabasePermit {
    private final Semaphore permits = new Semaphore(MAX_DB_CONNECTIONS, true);

    private DatabasePermit() {}

    public <R> R releaseDuring(RemoteCall<R> remote) throws InterruptedException {
      permits.release();
      try {
        return remote.call();
      } finally {
        permits.acquireUninterruptibly();
      }
    }
  }

  private final Deliveries<T> deliveries;
  private final DatabasePermit database = new DatabasePermit();
  private final ReentrantLock dispatchLock = new ReentrantLock();
  private final BackgroundJob job;
  private final ExecutorService threads;

  public LeaseDispatcher(String jobName, Deliveries<T> deliveries) {
    this.deliveries = deliveries;
    this.job = new BackgroundJob(jobName);
    this.threads =
        Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name(jobName + "-run-", 0).factory());
  }

  /** Starts one delivery run. Returns false if none can start. */
  public boolean dispatch() {
    return dispatchAfter(Optional.empty());
  }

  /** Returns whether no delivery run is active or about to start. */
  public boolean isIdle() {
    dispatchLock.lock();
    try {
      return deliveries.isIdle();
    } finally {
      dispatchLock.unlock();
    }
  }

  private boolean dispatchAfter(Optional<T> finished) {
    dispatchLock.lock();
    try {
      finished.ifPresent(deliveries::releaseSlot);
      Optional<T> next = threads.isShutdown() ? Optional.empty() : deliveries.leaseNext();
      next.ifPresent(lease -> threads.execute(() -> run(lease)));
      return next.isPresent();
    } finally {
      dispatchLock.unlock();
    }
  }

  /** Passes the slot on without waiting for the next poll. */
  private void run(T lease) {
    try {
      database.permits.acquire();
      try {
        deliveries.deliver(lease, database);
      } finally {
        database.permits.release();
        dispatchAfter(Optional.of(lease));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      if (!threads.isShutdown()) {
        job.failed(e);
      }
    }
  }

  /** Starts no further run, and waits for the active ones to end their leases. */
  public void drain(Duration timeout) throws InterruptedException {
    // Under the lock, a lease that is being taken still gets its run.
    if (dispatchLock.tryLock(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
      try {
        threads.shutdown();
      } finally {
        dispatchLock.unlock();
      }
    }
    threads.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Does not wait for running deliveries; they are repeated when their leases expire. */
  @Override
  public void close() {
    threads.shutdownNow();
  }
}
