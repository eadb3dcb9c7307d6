package io.kodama.core.live;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What one room keeps: the newest of each value, the one that was set last at the end. Past its
 * bounds the oldest goes. Not thread-safe.
 */
public final class KeptValues {

  /** For how long a value lives that belongs to no connection. */
  public static final Duration LIFE = Duration.ofDays(1);

  private record Kept(LiveEvent event, long sinceNanos) {}

  private final int maxNames;
  private final int maxBytes;
  private final Map<LiveEvent.Key, Kept> values = new LinkedHashMap<>();
  private long bytes;

  /**
   * @param maxBytes of data
   */
  public KeptValues(int maxNames, int maxBytes) {
    this.maxNames = maxNames;
    this.maxBytes = maxBytes;
  }

  /**
   * Keeps an event, or takes away what it takes away.
   *
   * @param now {@link System#nanoTime}
   */
  public void apply(LiveEvent event, long now) {
    if (event.keep() == Keep.NO) {
      return;
    }
    Kept before = values.remove(event.key());
    if (before != null) {
      bytes -= before.event().dataBytes();
    }
    if (event.isGone()) {
      return;
    }
    values.put(event.key(), new Kept(event, now));
    bytes += event.dataBytes();
    Iterator<Kept> oldest = values.values().iterator();
    while (values.size() > maxNames || bytes > maxBytes) {
      bytes -= oldest.next().event().dataBytes();
      oldest.remove();
    }
  }

  public boolean isEmpty() {
    return values.isEmpty();
  }

  /** Bytes of data. */
  public long bytes() {
    return bytes;
  }

  /** The values that still live, the oldest first. */
  public List<LiveEvent> list(long now) {
    values
        .values()
        .removeIf(
            kept -> {
              boolean isOver =
                  kept.event().keep() == Keep.LAST && now - kept.sinceNanos() > LIFE.toNanos();
              bytes -= isOver ? kept.event().dataBytes() : 0;
              return isOver;
            });
    return values.values().stream().map(Kept::event).toList();
  }
}
