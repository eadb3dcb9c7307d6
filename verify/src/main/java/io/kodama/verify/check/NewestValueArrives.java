package io.kodama.verify.check;

import io.kodama.verify.check.LiveValues.Published;
import io.kodama.verify.check.LiveValues.Slot;
import io.kodama.verify.history.Event;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Checks that every connection that watches a room at the end of the run has the same, newest
 * version of each retained value, and no value of a closed connection. A value counts as newest if
 * its publisher received it. One value is older than another only if a connection received it
 * before the other was published.
 *
 * <p>Values published before Redis or the embedded server lost its data are exempt.
 */
final class NewestValueArrives implements Promise {

  /**
   * The maximum time from when a client loses a connection until the server treats it as closed, or
   * the other servers do if that server was killed.
   */
  static final Duration BOUND = Duration.ofSeconds(90);

  private static final long BOUND_MICROS = TimeUnit.NANOSECONDS.toMicros(BOUND.toNanos());

  /** A value as one connection has it. */
  private record Held(long n, long line) {}

  /** An open connection. */
  private static final class Watcher {
    final Map<Slot, Held> values = new HashMap<>();
    List<Integer> rooms = List.of();
    long asked;
    long line;
  }

  /** A closed connection. */
  private record Ended(long at, long line) {}

  private final Findings findings = new Findings("The newest value arrives");
  private final Map<Integer, Watcher> watchers = new HashMap<>();
  private final Map<Integer, Ended> ended = new HashMap<>();
  private final Facts facts;
  private final Memberships memberships;
  private final LiveValues values;
  private long now;

  NewestValueArrives(Facts facts, Memberships memberships, LiveValues values) {
    this.facts = facts;
    this.memberships = memberships;
    this.values = values;
  }

  @Override
  public void see(Event event, long line) {
    now = event.at();
    switch (event) {
      case Event.Watch watch -> {
        Watcher watcher = watchers.computeIfAbsent(watch.conn(), any -> new Watcher());
        watcher.rooms = watch.rooms();
        watcher.asked = watch.at();
        watcher.line = line;
      }
      case Event.Heard heard -> heard(heard, line);
      case Event.Told told when told.change().equals("removed") -> {
        Watcher watcher = watchers.get(told.conn());
        if (watcher != null) {
          // A removed user does not see values being cleared, and receives all remaining values
          // after rejoining.
          watcher.values.keySet().removeIf(slot -> slot.room() == told.room());
        }
      }
      case Event.Closed closed -> {
        watchers.remove(closed.conn());
        ended.put(closed.conn(), new Ended(closed.at(), line));
      }
      default -> {}
    }
  }

  private void heard(Event.Heard heard, long line) {
    Watcher watcher = watchers.get(heard.conn());
    Published value = values.numbered(heard.n());
    if (watcher == null) {
      return;
    }
    if (value == null) {
      watcher.values.remove(new Slot(heard.room(), heard.name(), heard.owner()));
    } else if (value.isKept()) {
      watcher.values.put(value.slot(), new Held(heard.n(), line));
    }
  }

  @Override
  public Verdict verdict() {
    Map<Slot, Published> newest = values.newest();
    newest.keySet().removeIf(slot -> ended.containsKey(slot.conn()));
    Map<Slot, Held> first = new HashMap<>();
    watchers.forEach(
        (conn, watcher) -> {
          newest.forEach(
              (slot, value) -> {
                if (watches(conn, watcher, slot.room())) {
                  check(conn, watcher, value, first);
                }
              });
          watcher.values.forEach((slot, held) -> checkOwner(conn, slot, held));
        });
    return findings.verdict("values from before Redis or the server lost its memory do not count");
  }

  /**
   * Returns whether the connection certainly watches the room, so that only the server can be
   * responsible for a missing value.
   */
  private boolean watches(int conn, Watcher watcher, int room) {
    int user = facts.userOfConn(conn);
    return watcher.rooms.contains(room)
        && memberships.certainlyIn(room, user)
        && watcher.asked > memberships.lastChange(room, user);
  }

  private void check(int conn, Watcher watcher, Published newest, Map<Slot, Held> first) {
    findings.checked();
    Slot slot = newest.slot();
    Held held = watcher.values.get(slot);
    String what = "%s of room %d".formatted(slot.name(), slot.room());
    if (held == null) {
      findings.broken(
          "connection %d watches and lacks %s, which is %d".formatted(conn, what, newest.event.n()),
          watcher.line,
          newest.line);
      return;
    }
    Published has = values.numbered(held.n());
    Held other = first.putIfAbsent(slot, held);
    if (has != null && has.heardAt < newest.event.at()) {
      findings.broken(
          "connection %d has %d as %s, and %d is newer"
              .formatted(conn, held.n(), what, newest.event.n()),
          held.line(),
          newest.line);
    } else if (other != null && other.n() != held.n()) {
      findings.broken(
          "connection %d has %d as %s, and another has %d"
              .formatted(conn, held.n(), what, other.n()),
          other.line(),
          held.line());
    }
  }

  private void checkOwner(int conn, Slot slot, Held held) {
    Ended end = ended.get(slot.conn());
    if (end != null && end.at() < now - BOUND_MICROS) {
      findings.broken(
          "connection %d still has %s of connection %d, which ended %.0f s ago"
              .formatted(conn, slot.name(), slot.conn(), (now - end.at()) / 1e6),
          held.line(),
          end.line());
    }
  }
}
