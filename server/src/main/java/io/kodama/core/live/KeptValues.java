package io.kodama.core.live;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The retained live event values of one room, ordered from least to most recently set. The oldest
 * values are evicted when a limit is exceeded. Not thread-safe.
 */
public final class KeptValues {

  /** The lifetime of a value that is not tied to a connection. */
  public static final Duration LIFE = Duration.ofDays(1);

  private record Kept(LiveEvent event, long sinceNanos) {}

  private final int maxNames;
  private final int maxBytes;
  private final Map<LiveEvent.Key, Kept> values = new LinkedHashMap<>();
  private long bytes;

  /**
   * @param maxBytes the maximum total bytes of event data
   */
  public KeptValues(int maxNames, int maxBytes) {
    this.maxNames = maxNames;
    this.maxBytes = maxBytes;
  }

  /**
   * Stores an event's value, or removes the value if the event is a removal.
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

  /** Returns the total bytes of event data. */
  public long bytes() {
    return bytes;
  }

  /** Returns the unexpired values, oldest first. */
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
