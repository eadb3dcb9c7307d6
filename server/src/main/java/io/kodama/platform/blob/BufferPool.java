package io.kodama.platform.blob;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * A pool of buffers for file transfers. A new buffer per file would live just long enough to be
 * promoted to the old generation and would grow the heap until a full collection. Thread-safe.
 */
public final class BufferPool {

  /** The default buffer size. */
  public static final int DEFAULT_BUFFER_BYTES = 64 * 1024;

  /**
   * Enough for about a hundred concurrent files. Further buffers are allocated on demand and not
   * pooled.
   */
  private static final int MAX_POOLED = 128;

  private final BlockingQueue<byte[]> free = new ArrayBlockingQueue<>(MAX_POOLED);
  private final int length;

  public BufferPool() {
    this(DEFAULT_BUFFER_BYTES);
  }

  /**
   * @param length the size of each buffer, in bytes
   */
  public BufferPool(int length) {
    this.length = length;
  }

  /** Returns a buffer, which still contains its previous data. */
  public Lease acquire() {
    byte[] buffer = free.poll();
    return new Lease(buffer == null ? new byte[length] : buffer);
  }

  /** Grants exclusive use of a buffer until it is closed. */
  public final class Lease implements AutoCloseable {

    private final byte[] bytes;

    private Lease(byte[] bytes) {
      this.bytes = bytes;
    }

    public byte[] bytes() {
      return bytes;
    }

    /** Returns the buffer to the pool. Call only once. */
    @Override
    public void close() {
      boolean _ = free.offer(bytes); // dropped if the pool is full
    }
  }
}
