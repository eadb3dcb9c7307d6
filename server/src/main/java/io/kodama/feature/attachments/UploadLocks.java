package io.kodama.feature.attachments;

import io.kodama.model.UploadId;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Allows one request at a time per upload in this process. A new request preempts the previous one,
 * so that a phone that changed networks does not wait for its dead connection to time out.
 * Thread-safe and blocking.
 */
final class UploadLocks {

  private static final Logger LOG = LoggerFactory.getLogger(UploadLocks.class);

  private final ConcurrentMap<UploadId, UploadLock> locks = new ConcurrentHashMap<>();
  private final Duration timeout;

  /**
   * @param timeout how long a request waits for the previous one to finish
   */
  UploadLocks(Duration timeout) {
    this.timeout = timeout;
  }

  /** A held lock, released by closing it. */
  final class UploadLock implements AutoCloseable {

    private final UploadId upload;
    private final Closeable body;
    private final CountDownLatch released = new CountDownLatch(1);

    private UploadLock(UploadId upload, Closeable body) {
      this.upload = upload;
      this.body = body;
    }

    private void preempt() {
      try {
        body.close();
      } catch (IOException e) {
        LOG.debug("Failed to close the preempted request of upload {}: {}", upload, e.toString());
      }
    }

    @Override
    public void close() {
      locks.remove(upload, this);
      released.countDown();
    }
  }

  /**
   * Acquires the lock, preempting its holder.
   *
   * @param body the request's body, which another thread closes to preempt it
   * @return empty if the previous request does not finish in time
   */
  Optional<UploadLock> acquire(UploadId upload, Closeable body) {
    UploadLock lock = new UploadLock(upload, body);
    long deadline = System.nanoTime() + timeout.toNanos();
    for (UploadLock holder = locks.putIfAbsent(upload, lock);
        holder != null;
        holder = locks.putIfAbsent(upload, lock)) {
      holder.preempt();
      try {
        if (!holder.released.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
          return Optional.empty();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return Optional.empty();
      }
    }
    return Optional.of(lock);
  }
}
