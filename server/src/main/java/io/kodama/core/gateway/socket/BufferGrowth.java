package io.kodama.core.gateway.socket;

import org.jspecify.annotations.Nullable;

/**
 * Estimates how much the buffers of one event loop's connections have grown, so that they are
 * measured only when it can matter. Confined to that loop; never allocates or locks.
 */
public final class BufferGrowth {

  private final long stepBytes;
  private final Runnable onStep;
  private long bytes;
  private @Nullable Object lastItem;

  /**
   * @param onStep runs once when the growth since the last {@link #reset} reaches the step
   */
  public BufferGrowth(long stepBytes, Runnable onStep) {
    this.stepBytes = stepBytes;
    this.onStep = onStep;
  }

  public void add(long addedBytes) {
    bytes += addedBytes;
    if (bytes >= stepBytes && bytes - addedBytes < stepBytes) {
      onStep.run();
    }
  }

  /** Counts a frame or a batch once, although a fan-out queues it for many connections in a row. */
  @SuppressWarnings("ReferenceEquality") // an equal copy takes its own memory
  public void addShared(Object item, int itemBytes) {
    if (item == lastItem) {
      add(BufferMeter.REFERENCE_BYTES);
    } else {
      lastItem = item;
      add(itemBytes + BufferMeter.FRAME_OVERHEAD_BYTES);
    }
  }

  public void reset() {
    bytes = 0;
    lastItem = null;
  }
}
