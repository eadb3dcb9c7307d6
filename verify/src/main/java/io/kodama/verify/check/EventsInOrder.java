package io.kodama.verify.check;

import io.kodama.verify.check.LiveValues.Published;
import io.kodama.verify.check.LiveValues.Slot;
import io.kodama.verify.history.Event;
import java.util.HashMap;
import java.util.Map;

/**
 * What one connection publishes in a room is heard in that order by every other; some of it may be
 * missing. Whoever asks for a room again is told once more what it keeps, which may be older than
 * what they heard last.
 */
final class EventsInOrder implements Promise {

  private record Last(long n, long line) {}

  private record Way(int from, int room) {}

  /** What one connection has heard. */
  private static final class Ear {
    final Map<Way, Last> last = new HashMap<>();

    /** How often something was told of a value that can be the answer to a question. */
    final Map<Slot, Integer> answers = new HashMap<>();

    /** How often it asked for its rooms: as often each value may be told anew. */
    int questions;

    /**
     * Whether a value can be the answer to a question, and not news.
     *
     * @param isBack whether something newer of its publisher was told before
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
