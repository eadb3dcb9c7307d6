package io.kodama.core.gateway.socket;

/** Receives the buffers that a connection holds for its client. */
public interface BufferMeter {

  /**
   * Socket buffers are outside the heap and mostly short-lived, so only every fourth byte counts
   * against a share of the heap.
   */
  int OFF_HEAP_DIVISOR = 4;

  /** The approximate cost of an array and of a reference to it in a queue. */
  int FRAME_OVERHEAD_BYTES = 24;

  /** The cost of each further reference to a frame. */
  int REFERENCE_BYTES = 4;

  /** Adds heap memory that belongs to this connection alone. */
  void addOwn(long bytes);

  /**
   * Adds frames that other connections may hold too.
   *
   * @param textBytes the sum of their lengths
   */
  void addShared(Iterable<byte[]> frames, int count, long textBytes);
}
