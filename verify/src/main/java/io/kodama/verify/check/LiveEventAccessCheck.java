package io.kodama.verify.check;

import io.kodama.verify.check.LiveEventIndex.Published;
import io.kodama.verify.check.MembershipTimeline.Absence;
import io.kodama.verify.history.Event;
import java.util.concurrent.TimeUnit;

/**
 * Checks that a removed user receives no live event published more than {@link
 * MembersOnlyCheck#GRACE_PERIOD} after the response to the removal, and that a user who was never a
 * member receives none.
 */
final class LiveEventAccessCheck implements GuaranteeCheck {

  private static final long GRACE_PERIOD_MICROS =
      TimeUnit.NANOSECONDS.toMicros(MembersOnlyCheck.GRACE_PERIOD.toNanos());

  private final ViolationCollector findings = new ViolationCollector("Live event access control");
  private final SendIndex facts;
  private final MembershipTimeline memberships;
  private final LiveEventIndex values;

  LiveEventAccessCheck(SendIndex facts, MembershipTimeline memberships, LiveEventIndex values) {
    this.facts = facts;
    this.memberships = memberships;
    this.values = values;
  }

  @Override
  public void accept(Event event, long line) {
    if (event instanceof Event.LiveEventReceived received) {
      findings.countCase();
      int user = facts.userOfConn(received.conn());
      Absence absence = memberships.absenceAt(received.room(), user, received.at());
      if (absence != null) {
        checkNonMember(received, line, user, absence);
      }
    }
  }

  private void checkNonMember(
      Event.LiveEventReceived received, long line, int user, Absence absence) {
    Published value = values.find(received.n());
    if (absence.line() == 0) {
      findings.addViolation(
          "user %d received an event of room %d without ever being a member"
              .formatted(user, received.room()),
          value == null ? 0 : value.line,
          line);
    } else if (value != null && value.event.at() > absence.from() + GRACE_PERIOD_MICROS) {
      findings.addViolation(
          "user %d received event %d of room %d, published %.1f s after their removal was confirmed"
              .formatted(
                  user, received.n(), received.room(), (value.event.at() - absence.from()) / 1e6),
          absence.line(),
          value.line,
          line);
    }
  }

  @Override
  public Verdict verdict() {
    return findings.verdict(
        "grace period after a removal: " + MembersOnlyCheck.GRACE_PERIOD.toSeconds() + " s");
  }
}
