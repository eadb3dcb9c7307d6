package io.kodama.core.gateway.live;

import io.kodama.core.live.LiveConfig;
import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.RetainedValues;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The values that rooms retain while one connection is open, from least to most recently set. They
 * have the limits of one room. Not thread-safe.
 */
final class SessionValues {

  private final LiveConfig limits;
  private final SequencedMap<LiveEvent.Key, LiveEvent> values = new LinkedHashMap<>(2);
  private long dataBytes;

  SessionValues(LiveConfig limits) {
    this.limits = limits;
  }

  /** Sets or removes a value. */
  void apply(LiveEvent event) {
    LiveEvent previous = values.remove(event.key());
    dataBytes += event.dataBytes() - (previous == null ? 0 : previous.dataBytes());
    if (!event.isRemoval()) {
      values.put(event.key(), event);
    }
  }

  /** Removes and returns the oldest value if a limit is exceeded, and otherwise returns null. */
  @Nullable LiveEvent pollExcess() {
    return values.size() > limits.keptNames() || dataBytes > limits.keptBytes() ? poll() : null;
  }

  /** Removes and returns the oldest value, or returns null if there is none. */
  @Nullable LiveEvent poll() {
    if (values.isEmpty()) {
      return null;
    }
    LiveEvent oldest = values.pollFirstEntry().getValue();
    dataBytes -= oldest.dataBytes();
    return oldest;
  }

  long memoryBytes() {
    return dataBytes + (long) values.size() * RetainedValues.VALUE_OVERHEAD_BYTES;
  }
}
