package io.kodama.verify.check;

import io.kodama.verify.check.LiveValues.Published;
import io.kodama.verify.check.Memberships.Outside;
import io.kodama.verify.history.Event;
import java.util.concurrent.TimeUnit;

/**
 * Checks that a removed user receives no live event published more than {@link MembersOnly#BOUND}
 * after the response to the removal, and that a user who was never a member receives none.
 */
final class NothingAfterLeaving implements Promise {

  private static final long BOUND_MICROS =
      TimeUnit.NANOSECONDS.toMicros(MembersOnly.BOUND.toNanos());

  private final Findings findings = new Findings("Nothing after leaving");
  private final Facts facts;
  private final Memberships memberships;
  private final LiveValues values;

  NothingAfterLeaving(Facts facts, Memberships memberships, LiveValues values) {
    this.facts = facts;
    this.memberships = memberships;
    this.values = values;
  }

  @Override
  public void see(Event event, long line) {
    if (event instanceof Event.Heard heard) {
      findings.checked();
      int user = facts.userOfConn(heard.conn());
      Outside out = memberships.outside(heard.room(), user, heard.at());
      if (out != null) {
        outside(heard, line, user, out);
      }
    }
  }

  private void outside(Event.Heard heard, long line, int user, Outside out) {
    Published value = values.numbered(heard.n());
    if (out.line() == 0) {
      findings.broken(
          "user %d heard an event of room %d, of which they never were a member"
              .formatted(user, heard.room()),
          value == null ? 0 : value.line,
          line);
    } else if (value != null && value.event.at() > out.from() + BOUND_MICROS) {
      findings.broken(
          "user %d heard event %d of room %d, published %.1f s after their removal was answered"
              .formatted(user, heard.n(), heard.room(), (value.event.at() - out.from()) / 1e6),
          out.line(),
          value.line,
          line);
    }
  }

  @Override
  public Verdict verdict() {
    return findings.verdict("bound after a removal: " + MembersOnly.BOUND.toSeconds() + " s");
  }
}
