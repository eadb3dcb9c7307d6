package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the published live events and, for each retained value, the newest one known to be
 * accepted because its publisher received it. Memory use grows with the number of published events,
 * not with the number of deliveries.
 */
final class LiveEventIndex {

  private static final String HERE = "here";

  /** Faults after which retained values may be lost. */
  private static final Set<String> DATA_LOSS_FAULTS = Set.of("kill", "kill-redis", "redis-flush");

  /**
   * The key of a retained value in a room.
   *
   * @param conn the connection that owns the value, or {@link Event#HTTP} if it belongs to the room
   */
  record Slot(int room, String name, int conn) {}

  /** A published event. */
  static final class Published {
    final Event.Publish event;
    final long line;

    /** When any connection first received the event. */
    long firstReceivedAt = Long.MAX_VALUE;

    Published(Event.Publish event, long line) {
      this.event = event;
      this.line = line;
    }

    boolean isRetained() {
      return !event.keep().isEmpty();
    }

    Slot slot() {
      int owner = event.keep().equals(HERE) ? event.conn() : Event.HTTP;
      return new Slot(event.room(), event.name(), owner);
    }
  }

  private final Map<Long, Published> published = new HashMap<>();
  private final Map<Slot, Published> newest = new HashMap<>();
  private final Set<String> activeDataLossFaults = new HashSet<>();
  private long lastDataLossAt = Long.MIN_VALUE;

  void accept(Event event, long line) {
    switch (event) {
      case Event.Publish publish -> published.put(publish.n(), new Published(publish, line));
      case Event.LiveEventReceived received -> onReceived(received);
      case Event.Fault fault -> onFault(fault);
      default -> {}
    }
  }

  private void onReceived(Event.LiveEventReceived received) {
    Published value = published.get(received.n());
    if (value == null) {
      return;
    }
    value.firstReceivedAt = Math.min(value.firstReceivedAt, received.at());
    if (value.isRetained() && received.conn() == value.event.conn()) {
      newest.merge(value.slot(), value, (a, b) -> b.event.at() > a.event.at() ? b : a);
    }
  }

  private void onFault(Event.Fault fault) {
    if (DATA_LOSS_FAULTS.contains(fault.fault())) {
      if (fault.begins()) {
        activeDataLossFaults.add(fault.fault());
      } else {
        activeDataLossFaults.remove(fault.fault());
      }
      lastDataLossAt = fault.at();
    }
  }

  /** Returns the event with this number, or null if this run did not publish it. */
  @Nullable Published find(long n) {
    return published.get(n);
  }

  /**
   * Returns the newest value of each slot that must still be known. Values published before a data
   * loss are excluded.
   */
  Map<Slot, Published> newest() {
    Map<Slot, Published> safe = new HashMap<>(newest);
    safe.values()
        .removeIf(value -> !activeDataLossFaults.isEmpty() || value.event.at() <= lastDataLossAt);
    return safe;
  }
}
