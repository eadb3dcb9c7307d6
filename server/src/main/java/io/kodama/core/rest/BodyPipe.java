package io.kodama.core.rest;

import io.kodama.platform.blob.Buffers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A fixed-size ring buffer that passes bytes from an event loop to a single reader thread. */
final class BodyPipe {

  /** Buffer size per request body, in bytes. */
  static final int ROOM = 64 * 1024;

  /** The reader is woken when this many bytes are buffered or the coalescing delay has passed. */
  private static final int WORTH = ROOM / 2;

  private static final Duration GATHERING = Duration.ofMillis(40);

  /** Whether more bytes can arrive. */
  enum State {
    OPEN,
    ENDED,
    CUT
  }

  private static final Buffers ROOMS = new Buffers(ROOM);
  private static final byte[] NONE = {};

  private final Buffers.Loan loan = ROOMS.lend();
  private byte[] room = loan.bytes();

  /** Total bytes written and read. Each counter has a single writer thread. */
  private volatile long arrived;

  private volatile long taken;
  private final AtomicReference<State> state = new AtomicReference<>(State.OPEN);
  private volatile @Nullable Thread waiting;
  private volatile int wanted;

  /** Returns the free capacity in bytes. Call on the event loop. */
  int free() {
    return room.length - (int) (arrived - taken);
  }

  /** Copies as many bytes as fit into the pipe. Call on the event loop. */
  void write(ByteBuffer bytes) {
    long before = arrived;
    int count = Math.min(free(), bytes.remaining());
    if (count <= 0) {
      return; // full or released
    }
    int at = (int) (before % ROOM);
    int first = Math.min(count, ROOM - at);
    bytes.get(room, at, first);
    bytes.get(room, 0, count - first);
    arrived = before + count;
    if (available() >= wanted) {
      wake();
    }
  }

  /** Marks the end of the input. The first call wins. Thread-safe. */
  void end(State how) {
    state.compareAndSet(State.OPEN, how);
    wake();
  }

  /** Returns the buffer to the pool. The reader must have finished. Call on the event loop. */
  void leave() {
    if (room.length > 0) {
      room = NONE;
      loan.close();
    }
  }

  private void wake() {
    Thread reader = waiting;
    if (reader != null) {
      LockSupport.unpark(reader);
    }
  }

  /** Returns the number of bytes that can be read without blocking. */
  int available() {
    return (int) (arrived - taken);
  }

  /**
   * Waits until bytes are available, preferably a full batch, or the input has ended.
   *
   * @return the state that follows the buffered bytes, or null on timeout
   */
  @Nullable State await(Duration patience) throws InterruptedException {
    waiting = Thread.currentThread();
    try {
      return await(WORTH, GATHERING) || await(1, patience) ? state.get() : null;
    } finally {
      waiting = null;
    }
  }

  /** Waits up to the timeout and returns whether any bytes are available or the input has ended. */
  private boolean await(int bytes, Duration atMost) throws InterruptedException {
    long end = System.nanoTime() + atMost.toNanos();
    wanted = bytes;
    while (available() < bytes && state.get() == State.OPEN) {
      long left = end - System.nanoTime();
      if (left <= 0) {
        return available() > 0;
      }
      LockSupport.parkNanos(this, left);
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
    }
    return true;
  }

  /** Reads buffered bytes. At least one byte must be available. */
  int read(byte[] bytes, int offset, int length) {
    long before = taken;
    int count = Math.min(available(), length);
    int at = (int) (before % ROOM);
    int first = Math.min(count, ROOM - at);
    System.arraycopy(room, at, bytes, offset, first);
    System.arraycopy(room, 0, bytes, offset + first, count - first);
    taken = before + count;
    return count;
  }
}
