package io.kodama.verify.check;

import io.kodama.verify.check.LiveEventIndex.Published;
import io.kodama.verify.check.LiveEventIndex.Slot;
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
final class RetainedValueCheck implements GuaranteeCheck {

  /**
   * The maximum time from when a client loses a connection until the server treats it as closed, or
   * the other servers do if that server was killed.
   */
  static final Duration CLOSE_DETECTION_TIMEOUT = Duration.ofSeconds(90);

  private static final long CLOSE_DETECTION_MICROS =
      TimeUnit.NANOSECONDS.toMicros(CLOSE_DETECTION_TIMEOUT.toNanos());

  /** A value as one connection has it. */
  private record ReceivedValue(long n, long line) {}

  /** An open connection. */
  private static final class Watcher {
    final Map<Slot, ReceivedValue> values = new HashMap<>();
    List<Integer> rooms = List.of();
    long requestedAt;
    long line;
  }

  /** A closed connection. */
  private record ClosedConnection(long at, long line) {}

  private final ViolationCollector findings = new ViolationCollector("Latest retained value");
  private final Map<Integer, Watcher> watchers = new HashMap<>();
  private final Map<Integer, ClosedConnection> ended = new HashMap<>();
  private final SendIndex facts;
  private final MembershipTimeline memberships;
  private final LiveEventIndex values;
  private long now;

  RetainedValueCheck(SendIndex facts, MembershipTimeline memberships, LiveEventIndex values) {
    this.facts = facts;
    this.memberships = memberships;
    this.values = values;
  }

  @Override
  public void accept(Event event, long line) {
    now = event.at();
    switch (event) {
      case Event.Watch watch -> {
        Watcher watcher = watchers.computeIfAbsent(watch.conn(), any -> new Watcher());
        watcher.rooms = watch.rooms();
        watcher.requestedAt = watch.at();
        watcher.line = line;
      }
      case Event.LiveEventReceived received -> onReceived(received, line);
      case Event.RoomChangeReceived notification when notification.change().equals("removed") -> {
        Watcher watcher = watchers.get(notification.conn());
        if (watcher != null) {
          // A removed user does not see values being cleared, and receives all remaining values
          // after rejoining.
          watcher.values.keySet().removeIf(slot -> slot.room() == notification.room());
        }
      }
      case Event.Closed closed -> {
        watchers.remove(closed.conn());
        ended.put(closed.conn(), new ClosedConnection(closed.at(), line));
      }
      default -> {}
    }
  }

  private void onReceived(Event.LiveEventReceived received, long line) {
    Watcher watcher = watchers.get(received.conn());
    Published value = values.find(received.n());
    if (watcher == null) {
      return;
    }
    if (value == null) {
      watcher.values.remove(new Slot(received.room(), received.name(), received.owner()));
    } else if (value.isRetained()) {
      watcher.values.put(value.slot(), new ReceivedValue(received.n(), line));
    }
  }

  @Override
  public Verdict verdict() {
    Map<Slot, Published> newest = values.newest();
    newest.keySet().removeIf(slot -> ended.containsKey(slot.conn()));
    Map<Slot, ReceivedValue> first = new HashMap<>();
    watchers.forEach(
        (conn, watcher) -> {
          newest.forEach(
              (slot, value) -> {
                if (isWatching(conn, watcher, slot.room())) {
                  check(conn, watcher, value, first);
                }
              });
          watcher.values.forEach((slot, current) -> checkOwner(conn, slot, current));
        });
    return findings.verdict(
        "values published before Redis or the server lost its state are excluded");
  }

  /**
   * Returns whether the connection certainly watches the room, so that only the server can be
   * responsible for a missing value.
   */
  private boolean isWatching(int conn, Watcher watcher, int room) {
    int user = facts.userOfConn(conn);
    return watcher.rooms.contains(room)
        && memberships.isCertainlyMember(room, user)
        && watcher.requestedAt > memberships.lastChange(room, user);
  }

  private void check(int conn, Watcher watcher, Published newest, Map<Slot, ReceivedValue> first) {
    findings.countCase();
    Slot slot = newest.slot();
    ReceivedValue current = watcher.values.get(slot);
    String description = "%s of room %d".formatted(slot.name(), slot.room());
    if (current == null) {
      findings.addViolation(
          "connection %d is watching but is missing %s, whose value is %d"
              .formatted(conn, description, newest.event.n()),
          watcher.line,
          newest.line);
      return;
    }
    Published has = values.find(current.n());
    ReceivedValue other = first.putIfAbsent(slot, current);
    if (has != null && has.firstReceivedAt < newest.event.at()) {
      findings.addViolation(
          "connection %d has value %d for %s, but %d is newer"
              .formatted(conn, current.n(), description, newest.event.n()),
          current.line(),
          newest.line);
    } else if (other != null && other.n() != current.n()) {
      findings.addViolation(
          "connection %d has value %d for %s, but another connection has %d"
              .formatted(conn, current.n(), description, other.n()),
          other.line(),
          current.line());
    }
  }

  private void checkOwner(int conn, Slot slot, ReceivedValue current) {
    ClosedConnection end = ended.get(slot.conn());
    if (end != null && end.at() < now - CLOSE_DETECTION_MICROS) {
      findings.addViolation(
          "connection %d still has %s of connection %d, which closed %.0f s ago"
              .formatted(conn, slot.name(), slot.conn(), (now - end.at()) / 1e6),
          current.line(),
          end.line());
    }
  }
}
