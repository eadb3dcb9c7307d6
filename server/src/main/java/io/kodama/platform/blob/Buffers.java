package io.kodama.platform.blob;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * Buffers that one file after the other uses: a new one for each lives just long enough to become
 * old, and the heap grows by all of them until it is collected as a whole. Any thread.
 */
public final class Buffers {

  /** How long each is, unless said otherwise. */
  public static final int BYTES = 64 * 1024;

  /** For a hundred files at once; more are made when they are needed, and not kept. */
  private static final int KEPT = 128;

  private final BlockingQueue<byte[]> free = new ArrayBlockingQueue<>(KEPT);
  private final int length;

  public Buffers() {
    this(BYTES);
  }

  /**
   * @param length of each, in bytes
   */
  public Buffers(int length) {
    this.length = length;
  }

  /** A buffer, with what was written there last. */
  public Loan lend() {
    byte[] buffer = free.poll();
    return new Loan(buffer == null ? new byte[length] : buffer);
  }

  /** Who has it alone reads and writes there, until they close this. */
  public final class Loan implements AutoCloseable {

    private final byte[] bytes;

    private Loan(byte[] bytes) {
      this.bytes = bytes;
    }

    public byte[] bytes() {
      return bytes;
    }

    /** To be called once. */
    @Override
    public void close() {
      boolean _ = free.offer(bytes); // else there are enough of them
    }
  }
}
