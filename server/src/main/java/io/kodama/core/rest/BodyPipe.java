package io.kodama.core.rest;

import io.kodama.platform.blob.Buffers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Bytes on their way from an event loop to the one thread that reads them, through a fixed room.
 */
final class BodyPipe {

  /** In bytes, for each body that arrives. */
  static final int ROOM = 64 * 1024;

  /** So much is worth waking the reader for while more is coming, or whatever came in so long. */
  private static final int WORTH = ROOM / 2;

  private static final Duration GATHERING = Duration.ofMillis(40);

  /** How the bytes go on. */
  enum State {
    OPEN,
    ENDED,
    CUT
  }

  private static final Buffers ROOMS = new Buffers(ROOM);
  private static final byte[] NONE = {};

  private final Buffers.Loan loan = ROOMS.lend();
  private byte[] room = loan.bytes();

  /** All that ever came, and was read. One thread writes each. */
  private volatile long arrived;

  private volatile long taken;
  private final AtomicReference<State> state = new AtomicReference<>(State.OPEN);
  private volatile @Nullable Thread waiting;
  private volatile int wanted;

  /** How many bytes fit in. Event loop. */
  int free() {
    return room.length - (int) (arrived - taken);
  }

  /** Reads as much as fits. Event loop. */
  void write(ByteBuffer bytes) {
    long before = arrived;
    int count = Math.min(free(), bytes.remaining());
    if (count <= 0) {
      return; // full, or left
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

  /** Nothing comes after this, whatever came first counts. Any thread. */
  void end(State how) {
    state.compareAndSet(State.OPEN, how);
    wake();
  }

  /** Leaves the room to the next body; nobody reads from this one any more. Event loop. */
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

  /** What can be read without waiting. */
  int available() {
    return (int) (arrived - taken);
  }

  /**
   * Waits until there is something to read, better more than a little, or nothing will come any
   * more.
   *
   * @return how it goes on behind what is there; null when nothing happened for so long
   */
  @Nullable State await(Duration patience) throws InterruptedException {
    waiting = Thread.currentThread();
    try {
      return await(WORTH, GATHERING) || await(1, patience) ? state.get() : null;
    } finally {
      waiting = null;
    }
  }

  /** Whether there is something to read, or an end, after that time at most. */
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

  /** Reads what is there, one byte at least. */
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
