package io.kodama.verify.check;

import io.kodama.verify.check.MembershipTimeline.Absence;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.History;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a non-member cannot read, write or receive anything in a room. A user counts as a
 * non-member from the response to the removal until the request to add the user again. Any read or
 * write in that interval is a violation. Live delivery has a grace period of {@link #GRACE_PERIOD}:
 * a message first sent more than that after the response must not arrive. The send time counts, not
 * the arrival time, because a timely delivery can be delayed in the network.
 */
final class MembersOnlyCheck implements GuaranteeCheck {

  static final Duration GRACE_PERIOD = Duration.ofSeconds(2);

  private static final long GRACE_PERIOD_MICROS =
      TimeUnit.NANOSECONDS.toMicros(GRACE_PERIOD.toNanos());

  private final ViolationCollector findings = new ViolationCollector("Members only");
  private final SendIndex facts;
  private final MembershipTimeline memberships;
  private final History history;

  MembersOnlyCheck(SendIndex facts, MembershipTimeline memberships, History history) {
    this.facts = facts;
    this.memberships = memberships;
    this.history = history;
  }

  @Override
  public void accept(Event event, long line) {
    switch (event) {
      case Event.Received received ->
          checkDelivery(
              received.conn(),
              received.room(),
              received.row().n(),
              received.at(),
              line,
              "a message sent");
      case Event.Signal signal -> checkSignal(signal, line);
      case Event.Page page -> checkRead(page, line);
      case Event.PageRejected rejected -> {
        if (memberships.absenceAt(rejected.room(), rejected.user(), rejected.asked()) != null) {
          findings.countCase();
        }
      }
      case Event.Ack ack -> checkWrite(ack, line);
      default -> {}
    }
  }

  private void checkSignal(Event.Signal signal, long line) {
    if (signal.seq() > 0) {
      var row = history.at(signal.room(), signal.seq());
      if (row != null) {
        checkDelivery(
            signal.conn(),
            signal.room(),
            row.n(),
            signal.at(),
            line,
            "a read receipt for a message sent");
      }
      return;
    }
    // The send time of a typing signal is unknown, so only users who were never members are
    // checked.
    findings.countCase();
    int user = facts.userOfConn(signal.conn());
    Absence absence = memberships.absenceAt(signal.room(), user, signal.at());
    if (absence != null && absence.line() == 0) {
      findings.addViolation(
          "user %d received a typing indicator of room %d without ever being a member"
              .formatted(user, signal.room()),
          line);
    }
  }

  private void checkDelivery(int conn, int room, long n, long at, long line, String description) {
    findings.countCase();
    if (!facts.wasSent(n)) {
      return;
    }
    int user = facts.userOfConn(conn);
    Absence absence = memberships.absenceAt(room, user, at);
    if (absence == null) {
      return;
    }
    boolean never = absence.from() == Long.MIN_VALUE;
    if (never || facts.firstAt(n) > absence.from() + GRACE_PERIOD_MICROS) {
      findings.addViolation(
          "user %d received %s to room %d %s"
              .formatted(
                  user,
                  description,
                  room,
                  never
                      ? "without ever being a member"
                      : "%.1f s after their removal was confirmed"
                          .formatted((facts.firstAt(n) - absence.from()) / 1e6)),
          absence.line(),
          facts.sendLine(n),
          line);
    }
  }

  private void checkRead(Event.Page page, long line) {
    @Nullable Absence absence = memberships.absenceAt(page.room(), page.user(), page.asked());
    if (absence == null || !absence.contains(page.at())) {
      return;
    }
    findings.countCase();
    findings.addViolation(
        "user %d read room %d with a request sent after their removal was confirmed"
            .formatted(page.user(), page.room()),
        absence.line(),
        line);
  }

  /**
   * An ack for a message that is never stored is not a violation, because the sender is notified of
   * the rejection later.
   */
  private void checkWrite(Event.Ack ack, long line) {
    if (!facts.wasSent(ack.n())) {
      return;
    }
    findings.countCase();
    int room = facts.roomOf(ack.n());
    Absence absence = memberships.absenceAt(room, facts.userOf(ack.n()), facts.firstAt(ack.n()));
    var row = history.of(ack.n());
    if (absence != null && absence.contains(ack.at()) && row != null) {
      findings.addViolation(
          "user %d wrote to room %d with a message sent after their removal was confirmed"
              .formatted(facts.userOf(ack.n()), room),
          List.of(absence.line(), facts.sendLine(ack.n()), line),
          List.of(row));
    }
  }

  @Override
  public Verdict verdict() {
    return findings.verdict(
        "grace period for live delivery after a removal: " + GRACE_PERIOD.toSeconds() + " s");
  }
}
