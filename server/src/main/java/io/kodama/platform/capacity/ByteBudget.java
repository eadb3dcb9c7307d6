package io.kodama.platform.capacity;

import java.util.concurrent.atomic.AtomicLong;

/** Counts the bytes that a group of buffers holds. Thread-safe; never blocks or allocates. */
public final class ByteBudget {

  private final long maxBytes;
  private final AtomicLong usedBytes = new AtomicLong();

  public ByteBudget(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /**
   * Reserves the bytes if they fit. An unused budget admits one item of any size, so that a small
   * heap cannot reject a valid item forever.
   */
  public boolean tryReserve(long bytes) {
    while (true) {
      long used = usedBytes.get();
      if (used > 0 && bytes > maxBytes - used) {
        return false;
      }
      if (usedBytes.compareAndSet(used, used + bytes)) {
        return true;
      }
    }
  }

  /** Counts memory that is already in use, even beyond the limit. */
  public void reserve(long bytes) {
    usedBytes.addAndGet(bytes);
  }

  public void release(long bytes) {
    usedBytes.addAndGet(-bytes);
  }

  public boolean isExceeded() {
    return usedBytes.get() > maxBytes;
  }

  public long usedBytes() {
    return usedBytes.get();
  }

  public long maxBytes() {
    return maxBytes;
  }
}
