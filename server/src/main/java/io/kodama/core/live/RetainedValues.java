package io.kodama.core.live;

import java.time.Duration;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The retained live event values of one room, ordered from least to most recently set. The oldest
 * values are evicted when a limit is exceeded. Not thread-safe.
 */
public final class RetainedValues {

  /** The lifetime of a value that is not tied to a connection. */
  public static final Duration TTL = Duration.ofDays(1);

  /** The approximate memory of a retained value, apart from its data. */
  public static final int VALUE_OVERHEAD_BYTES = 384;

  /** A value and the time at which it was set. */
  public record Retained(LiveEvent event, long sinceNanos) {
    public boolean isExpired(long now) {
      return event.keep() == RetainMode.LAST && now - sinceNanos > TTL.toNanos();
    }
  }

  private final int maxNames;
  private final int maxBytes;
  private final Map<LiveEvent.Key, Retained> values = new LinkedHashMap<>();
  private long bytes;

  /**
   * @param maxBytes the maximum total bytes of event data
   */
  public RetainedValues(int maxNames, int maxBytes) {
    this.maxNames = maxNames;
    this.maxBytes = maxBytes;
  }

  /**
   * Stores an event's value, or removes the value if the event is a removal.
   *
   * @param now in nanoseconds, on the same clock for all calls
   */
  public void apply(LiveEvent event, long now) {
    if (event.keep() == RetainMode.NO) {
      return;
    }
    Retained previous = values.remove(event.key());
    if (previous != null) {
      bytes -= previous.event().dataBytes();
    }
    if (event.isRemoval()) {
      return;
    }
    values.put(event.key(), new Retained(event, now));
    bytes += event.dataBytes();
    Iterator<Retained> oldest = values.values().iterator();
    while (values.size() > maxNames || bytes > maxBytes) {
      bytes -= oldest.next().event().dataBytes();
      oldest.remove();
    }
  }

  /** Returns whether this exact frame, which includes its timestamp, is retained. */
  public boolean contains(LiveEvent event) {
    Retained current = values.get(event.key());
    return current != null && Arrays.equals(current.event().frame(), event.frame());
  }

  /** Returns all values, oldest first. */
  public List<Retained> entries() {
    return List.copyOf(values.values());
  }

  public boolean isEmpty() {
    return values.isEmpty();
  }

  /** Returns the total bytes of event data. */
  public long bytes() {
    return bytes;
  }

  /** Returns the approximate memory of all values. */
  public long memoryBytes() {
    return bytes + (long) values.size() * VALUE_OVERHEAD_BYTES;
  }

  public void clear() {
    values.clear();
    bytes = 0;
  }

  /**
   * Evicts the expired values, which reduces {@link #bytes}, and returns the rest, oldest first.
   */
  public List<LiveEvent> list(long now) {
    values
        .values()
        .removeIf(
            retained -> {
              boolean isExpired = retained.isExpired(now);
              bytes -= isExpired ? retained.event().dataBytes() : 0;
              return isExpired;
            });
    return values.values().stream().map(Retained::event).toList();
  }
}
