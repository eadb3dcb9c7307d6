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
final class Turns {

  private static final Logger LOG = LoggerFactory.getLogger(Turns.class);

  private final ConcurrentMap<UploadId, Turn> turns = new ConcurrentHashMap<>();
  private final Duration patience;

  /**
   * @param patience how long a request waits for the previous one to finish
   */
  Turns(Duration patience) {
    this.patience = patience;
  }

  /** A held lock, released by closing it. */
  final class Turn implements AutoCloseable {

    private final UploadId upload;
    private final Closeable bytes;
    private final CountDownLatch over = new CountDownLatch(1);

    private Turn(UploadId upload, Closeable bytes) {
      this.upload = upload;
      this.bytes = bytes;
    }

    private void letGo() {
      try {
        bytes.close();
      } catch (IOException e) {
        LOG.debug("upload {} was let go already: {}", upload, e.toString());
      }
    }

    @Override
    public void close() {
      turns.remove(upload, this);
      over.countDown();
    }
  }

  /**
   * Acquires the lock, preempting its holder.
   *
   * @param bytes the request's body, which another thread closes to preempt it
   * @return empty if the previous request does not finish in time
   */
  Optional<Turn> take(UploadId upload, Closeable bytes) {
    Turn mine = new Turn(upload, bytes);
    long end = System.nanoTime() + patience.toNanos();
    for (Turn before = turns.putIfAbsent(upload, mine);
        before != null;
        before = turns.putIfAbsent(upload, mine)) {
      before.letGo();
      try {
        if (!before.over.await(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
          return Optional.empty();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return Optional.empty();
      }
    }
    return Optional.of(mine);
  }
}
