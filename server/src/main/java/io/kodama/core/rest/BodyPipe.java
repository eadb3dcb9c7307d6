package io.kodama.core.rest;

import io.kodama.platform.blob.BufferPool;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A fixed-size ring buffer that passes bytes from an event loop to a single reader thread. */
final class BodyPipe {

  /** Buffer size per request body, in bytes. */
  static final int CAPACITY = 64 * 1024;

  /** The reader is woken when this many bytes are buffered or the coalescing delay has passed. */
  private static final int WAKE_THRESHOLD = CAPACITY / 2;

  private static final Duration COALESCING_DELAY = Duration.ofMillis(40);

  /** Whether more bytes can arrive. */
  enum State {
    OPEN,
    ENDED,
    CUT
  }

  private static final BufferPool BUFFER_POOL = new BufferPool(CAPACITY);
  private static final byte[] EMPTY = {};

  private final BufferPool.Lease loan = BUFFER_POOL.acquire();
  private byte[] buffer = loan.bytes();

  /** Total bytes written and read. Each counter has a single writer thread. */
  private volatile long bytesWritten;

  private volatile long bytesRead;
  private final AtomicReference<State> state = new AtomicReference<>(State.OPEN);
  private volatile @Nullable Thread waitingReader;
  private volatile int awaitedBytes;

  /** Returns the free capacity in bytes. Call on the event loop. */
  int free() {
    return buffer.length - (int) (bytesWritten - bytesRead);
  }

  /** Copies as many bytes as fit into the pipe. Call on the event loop. */
  void write(ByteBuffer bytes) {
    long before = bytesWritten;
    int count = Math.min(free(), bytes.remaining());
    if (count <= 0) {
      return; // full or released
    }
    int at = (int) (before % CAPACITY);
    int first = Math.min(count, CAPACITY - at);
    bytes.get(buffer, at, first);
    bytes.get(buffer, 0, count - first);
    bytesWritten = before + count;
    if (available() >= awaitedBytes) {
      wake();
    }
  }

  /** Marks the end of the input. The first call wins. Thread-safe. */
  void end(State endState) {
    state.compareAndSet(State.OPEN, endState);
    wake();
  }

  /** Returns the buffer to the pool. The reader must have finished. Call on the event loop. */
  void release() {
    if (buffer.length > 0) {
      buffer = EMPTY;
      loan.close();
    }
  }

  private void wake() {
    Thread reader = waitingReader;
    if (reader != null) {
      LockSupport.unpark(reader);
    }
  }

  /** Returns the number of bytes that can be read without blocking. */
  int available() {
    return (int) (bytesWritten - bytesRead);
  }

  /**
   * Waits until bytes are available, preferably a full batch, or the input has ended.
   *
   * @return the state that follows the buffered bytes, or null on timeout
   */
  @Nullable State await(Duration timeout) throws InterruptedException {
    waitingReader = Thread.currentThread();
    try {
      return await(WAKE_THRESHOLD, COALESCING_DELAY) || await(1, timeout) ? state.get() : null;
    } finally {
      waitingReader = null;
    }
  }

  /** Waits up to the timeout and returns whether any bytes are available or the input has ended. */
  private boolean await(int bytes, Duration timeout) throws InterruptedException {
    long end = System.nanoTime() + timeout.toNanos();
    awaitedBytes = bytes;
    while (available() < bytes && state.get() == State.OPEN) {
      long remaining = end - System.nanoTime();
      if (remaining <= 0) {
        return available() > 0;
      }
      LockSupport.parkNanos(this, remaining);
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
    }
    return true;
  }

  /** Reads buffered bytes. At least one byte must be available. */
  int read(byte[] bytes, int offset, int length) {
    long before = bytesRead;
    int count = Math.min(available(), length);
    int at = (int) (before % CAPACITY);
    int first = Math.min(count, CAPACITY - at);
    System.arraycopy(buffer, at, bytes, offset, first);
    System.arraycopy(buffer, 0, bytes, offset + first, count - first);
    bytesRead = before + count;
    return count;
  }
}
