package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that every message after the {@code last_seq} of the welcome frame is delivered live
 * without gaps while the user is a member. The server may leave a gap of more than 2,000 messages
 * to the client, which detects the jump.
 */
final class LiveGapCheck implements GuaranteeCheck {

  private static final long MAX_FILLED_GAP = 2_000;

  private record Last(long seq, long line) {}

  private final ViolationCollector findings = new ViolationCollector("No gaps in live delivery");
  private final Map<Integer, Map<Integer, Last>> last = new HashMap<>();
  private final SendIndex facts;
  private long largeGaps;

  LiveGapCheck(SendIndex facts) {
    this.facts = facts;
  }

  @Override
  public void accept(Event event, long line) {
    switch (event) {
      case Event.Welcome welcome -> {
        Map<Integer, Last> rooms = new HashMap<>();
        welcome.rooms().forEach((room, seq) -> rooms.put(room, new Last(seq, line)));
        last.put(welcome.conn(), rooms);
      }
      case Event.Received received -> onReceived(received, line);
      case Event.MembershipRequest change -> resetPosition(change);
      case Event.RoomChangeReceived notification -> onRoomChange(notification);
      case Event.Closed closed -> last.remove(closed.conn());
      default -> {}
    }
  }

  private void onReceived(Event.Received received, long line) {
    Map<Integer, Last> rooms = last.get(received.conn());
    if (rooms == null) {
      return;
    }
    long seq = received.row().seq();
    @Nullable Last before = rooms.get(received.room());
    if (before == null || seq > before.seq()) {
      rooms.put(received.room(), new Last(seq, line));
    }
    if (before == null) {
      return;
    }
    findings.countCase();
    if (seq > before.seq() + MAX_FILLED_GAP) {
      largeGaps++;
    } else if (seq > before.seq() + 1) {
      findings.addViolation(
          "connection %d received seq %d of room %d next to seq %d"
              .formatted(received.conn(), seq, received.room(), before.seq()),
          before.line(),
          line);
    }
  }

  /**
   * A delayed client, such as one behind a stalled network, receives the room change in order with
   * the messages of that time.
   */
  private void onRoomChange(Event.RoomChangeReceived notification) {
    Map<Integer, Last> rooms = last.get(notification.conn());
    if (rooms != null && !notification.change().equals("updated")) {
      rooms.remove(notification.room());
    }
  }

  /** The stream may start or end at any position when the user's membership changes. */
  private void resetPosition(Event.MembershipRequest change) {
    last.forEach(
        (conn, rooms) -> {
          if (facts.userOfConn(conn) == change.user()) {
            rooms.remove(change.room());
          }
        });
  }

  @Override
  public Verdict verdict() {
    return findings.verdict(
        largeGaps == 0 ? "" : largeGaps + " large gaps were left for clients to sync");
  }
}
