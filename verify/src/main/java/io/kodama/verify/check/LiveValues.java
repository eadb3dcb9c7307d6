package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The live events that people published, and of each value that a room keeps the newest one that is
 * known to have been taken: its own publisher heard it. Memory grows with what was published, not
 * with its copies.
 */
final class LiveValues {

  private static final String HERE = "here";

  /** Faults after which nobody need know what rooms kept before. */
  private static final Set<String> EMPTYING = Set.of("kill", "kill-redis", "redis-flush");

  /**
   * What a room keeps one value for.
   *
   * @param conn whose value it is; {@link Event#HTTP} where it is the room's
   */
  record Slot(int room, String name, int conn) {}

  /** An event that was published. */
  static final class Published {
    final Event.Publish event;
    final long line;

    /** When the first of all heard it. */
    long heardAt = Long.MAX_VALUE;

    Published(Event.Publish event, long line) {
      this.event = event;
      this.line = line;
    }

    boolean isKept() {
      return !event.keep().isEmpty();
    }

    Slot slot() {
      int owner = event.keep().equals(HERE) ? event.conn() : Event.HTTP;
      return new Slot(event.room(), event.name(), owner);
    }
  }

  private final Map<Long, Published> published = new HashMap<>();
  private final Map<Slot, Published> newest = new HashMap<>();
  private final Set<String> emptying = new HashSet<>();
  private long emptied = Long.MIN_VALUE;

  void see(Event event, long line) {
    switch (event) {
      case Event.Publish publish -> published.put(publish.n(), new Published(publish, line));
      case Event.Heard heard -> heard(heard);
      case Event.Fault fault -> fault(fault);
      default -> {}
    }
  }

  private void heard(Event.Heard heard) {
    Published value = published.get(heard.n());
    if (value == null) {
      return;
    }
    value.heardAt = Math.min(value.heardAt, heard.at());
    if (value.isKept() && heard.conn() == value.event.conn()) {
      newest.merge(value.slot(), value, (a, b) -> b.event.at() > a.event.at() ? b : a);
    }
  }

  private void fault(Event.Fault fault) {
    if (EMPTYING.contains(fault.fault())) {
      if (fault.begins()) {
        emptying.add(fault.fault());
      } else {
        emptying.remove(fault.fault());
      }
      emptied = fault.at();
    }
  }

  /** Null for what nobody of this run published. */
  @Nullable Published numbered(long n) {
    return published.get(n);
  }

  /** The newest of each value that must be known: what came before a loss need not be. */
  Map<Slot, Published> newest() {
    Map<Slot, Published> safe = new HashMap<>(newest);
    safe.values().removeIf(value -> !emptying.isEmpty() || value.event.at() <= emptied);
    return safe;
  }
}
