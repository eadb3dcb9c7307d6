package io.kodama.verify.check;

import io.kodama.verify.check.LiveValues.Published;
import io.kodama.verify.check.LiveValues.Slot;
import io.kodama.verify.history.Event;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that the live events that one connection publishes in a room reach every other connection
 * in order. Events may be missing. A connection that watches a room again receives its retained
 * values again, which may be older than the last event it received.
 */
final class EventsInOrder implements Promise {

  private record Last(long n, long line) {}

  private record Way(int from, int room) {}

  /** The events that one connection has received. */
  private static final class Ear {
    final Map<Way, Last> last = new HashMap<>();

    /** For each slot, how many received values could have been part of a snapshot. */
    final Map<Slot, Integer> answers = new HashMap<>();

    /** The number of watch requests. Each allows every retained value to be sent once more. */
    int questions;

    /**
     * Returns whether a value can be part of a snapshot instead of a new event.
     *
     * @param isBack whether a newer event of the same publisher was received before
     */
    boolean isAnswer(Slot slot, boolean isBack) {
      boolean can = isBack || !answers.containsKey(slot);
      return can && answers.merge(slot, 1, Integer::sum) <= questions;
    }
  }

  private final Findings findings = new Findings("Events in order");
  private final Map<Integer, Ear> ears = new HashMap<>();
  private final LiveValues values;
  private long missed;

  EventsInOrder(LiveValues values) {
    this.values = values;
  }

  @Override
  public void see(Event event, long line) {
    switch (event) {
      case Event.Watch watch -> ears.computeIfAbsent(watch.conn(), any -> new Ear()).questions++;
      case Event.Heard heard -> {
        missed += heard.missed();
        Published value = values.numbered(heard.n());
        if (value != null) {
          heard(heard, value, line);
        }
      }
      case Event.Closed closed -> ears.remove(closed.conn());
      default -> {}
    }
  }

  private void heard(Event.Heard heard, Published value, long line) {
    findings.checked();
    Ear ear = ears.computeIfAbsent(heard.conn(), any -> new Ear());
    Way way = new Way(value.event.conn(), heard.room());
    Last last = ear.last.get(way);
    boolean isBack = last != null && heard.n() <= last.n();
    boolean isAnswer = value.isKept() && ear.isAnswer(value.slot(), isBack);
    if (last == null || !isBack) {
      ear.last.put(way, new Last(heard.n(), line));
    } else if (!isAnswer) {
      findings.broken(
          "connection %d heard event %d of connection %d in room %d after %d"
              .formatted(heard.conn(), heard.n(), way.from(), way.room(), last.n()),
          last.line(),
          line);
    }
  }

  @Override
  public Verdict verdict() {
    return findings.verdict(
        missed == 0 ? "" : "%,d passing events were left out for slow readers".formatted(missed));
  }
}
