package io.kodama.core.live.redis;

import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.RetainMode;
import io.kodama.core.live.RetainedValues;
import io.kodama.core.live.RetainedValues.Retained;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The {@code here} values of this server's connections in one room. They end with the server, so
 * only its memory holds them. No other server writes them, so repeating one cannot overwrite a
 * newer value. Not thread-safe.
 */
final class OwnedValues {

  private final RetainedValues values;
  private final int maxRemovals;

  /** The removals that other servers may have missed. */
  private final Map<LiveEvent.Key, LiveEvent> failedRemovals = new LinkedHashMap<>(2);

  OwnedValues(LiveRedis redis) {
    values = redis.newRetainedValues();
    maxRemovals = redis.maxNames();
  }

  /** Records an event that is being published. */
  void apply(LiveEvent event, long epochNanos) {
    values.apply(event, epochNanos);
    failedRemovals.remove(event.key());
  }

  /** Records that the latest applied events may be lost. */
  void onFailure(List<LiveEvent> events) {
    for (LiveEvent event : events) {
      if (event.keep() == RetainMode.HERE) {
        failedRemovals.remove(event.key());
        if (event.isRemoval() && failedRemovals.size() < maxRemovals) {
          failedRemovals.put(event.key(), event);
        }
      }
    }
  }

  /** Returns the events that bring a server up to date, whichever of them it has missed. */
  List<LiveEvent> takeRestoringEvents() {
    List<LiveEvent> events = new ArrayList<>(failedRemovals.values());
    failedRemovals.clear();
    list().forEach(value -> events.add(value.event()));
    return events;
  }

  List<Retained> list() {
    return values.entries();
  }

  boolean isEmpty() {
    return values.isEmpty() && failedRemovals.isEmpty();
  }
}
