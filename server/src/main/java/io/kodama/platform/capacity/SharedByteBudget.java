package io.kodama.platform.capacity;

import java.util.HashMap;
import java.util.Map;

/**
 * A {@link ByteBudget} of which each owner, such as a user or an address, may use only a part. An
 * owner that holds nothing may exceed its part with one item. Thread-safe; never waits.
 */
public final class SharedByteBudget {

  /** The result of a reservation. */
  public enum Admission {
    ADMITTED,
    /** The owner has used its part. */
    OVER_SHARE,
    /** All owners together have used the budget. */
    FULL
  }

  private final ByteBudget total;
  private final long maxBytesPerOwner;
  private final Map<Object, Long> held = new HashMap<>();

  public SharedByteBudget(long maxBytes, long maxBytesPerOwner) {
    this.total = new ByteBudget(maxBytes);
    this.maxBytesPerOwner = maxBytesPerOwner;
  }

  public synchronized Admission tryReserve(Object owner, long bytes) {
    long own = held.getOrDefault(owner, 0L);
    if (own > 0 && bytes > maxBytesPerOwner - own) {
      return Admission.OVER_SHARE;
    }
    if (!total.tryReserve(bytes)) {
      return Admission.FULL;
    }
    if (bytes > 0) {
      held.put(owner, own + bytes);
    }
    return Admission.ADMITTED;
  }

  public synchronized void release(Object owner, long bytes) {
    held.computeIfPresent(owner, (_, own) -> own == bytes ? null : own - bytes);
    total.release(bytes);
  }

  public long usedBytes() {
    return total.usedBytes();
  }
}
