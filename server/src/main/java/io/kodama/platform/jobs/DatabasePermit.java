package io.kodama.platform.jobs;

import java.util.concurrent.Semaphore;

/**
 * Keeps a queue with hundreds of concurrent deliveries from using up the connection pool. A
 * delivery holds a permit except while it waits for its receiver. Thread-safe.
 */
public final class DatabasePermit {

  private final Semaphore permits = new Semaphore(4, true);

  /** A call that waits for a receiver. */
  public interface RemoteCall<R> {
    R call() throws InterruptedException;
  }

  public void holdDuring(JobRunner.Task delivery) throws Exception {
    permits.acquire();
    try {
      delivery.run();
    } finally {
      permits.release();
    }
  }

  public <R> R releaseDuring(RemoteCall<R> remote) throws InterruptedException {
    permits.release();
    try {
      return remote.call();
    } finally {
      permits.acquireUninterruptibly();
    }
  }
}
