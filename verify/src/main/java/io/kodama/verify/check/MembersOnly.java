package io.kodama.verify.check;

import io.kodama.verify.check.Memberships.Outside;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.History;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a non-member cannot read, write or receive anything in a room. A user counts as a
 * non-member from the response to the removal until the request to add the user again. Any read or
 * write in that interval is a violation. Live delivery has a grace period of {@link #BOUND}: a
 * message first sent more than that after the response must not arrive. The send time counts, not
 * the arrival time, because a timely delivery can be delayed in the network.
 */
final class MembersOnly implements Promise {

  static final Duration BOUND = Duration.ofSeconds(2);

  private static final long BOUND_MICROS = TimeUnit.NANOSECONDS.toMicros(BOUND.toNanos());

  private final Findings findings = new Findings("Members only");
  private final Facts facts;
  private final Memberships memberships;
  private final History history;

  MembersOnly(Facts facts, Memberships memberships, History history) {
    this.facts = facts;
    this.memberships = memberships;
    this.history = history;
  }

  @Override
  public void see(Event event, long line) {
    switch (event) {
      case Event.Received received ->
          heard(
              received.conn(),
              received.room(),
              received.row().n(),
              received.at(),
              line,
              "a message that was sent");
      case Event.Signal signal -> signal(signal, line);
      case Event.Page page -> read(page, line);
      case Event.PageRefused refused -> {
        if (memberships.outside(refused.room(), refused.user(), refused.asked()) != null) {
          findings.checked();
        }
      }
      case Event.Ack ack -> wrote(ack, line);
      default -> {}
    }
  }

  private void signal(Event.Signal signal, long line) {
    if (signal.seq() > 0) {
      var row = history.at(signal.room(), signal.seq());
      if (row != null) {
        heard(
            signal.conn(),
            signal.room(),
            row.n(),
            signal.at(),
            line,
            "that somebody read what was sent");
      }
      return;
    }
    // The send time of a typing signal is unknown, so only users who were never members are
    // checked.
    findings.checked();
    int user = facts.userOfConn(signal.conn());
    Outside out = memberships.outside(signal.room(), user, signal.at());
    if (out != null && out.line() == 0) {
      findings.broken(
          "user %d heard typing in room %d, of which they never were a member"
              .formatted(user, signal.room()),
          line);
    }
  }

  private void heard(int conn, int room, long n, long at, long line, String what) {
    findings.checked();
    if (!facts.wasSent(n)) {
      return;
    }
    int user = facts.userOfConn(conn);
    Outside out = memberships.outside(room, user, at);
    if (out == null) {
      return;
    }
    boolean never = out.from() == Long.MIN_VALUE;
    if (never || facts.firstAt(n) > out.from() + BOUND_MICROS) {
      findings.broken(
          "user %d heard %s to room %d %s"
              .formatted(
                  user,
                  what,
                  room,
                  never
                      ? "without ever being a member"
                      : "%.1f s after their removal was answered"
                          .formatted((facts.firstAt(n) - out.from()) / 1e6)),
          out.line(),
          facts.sendLine(n),
          line);
    }
  }

  private void read(Event.Page page, long line) {
    @Nullable Outside out = memberships.outside(page.room(), page.user(), page.asked());
    if (out == null || !out.holds(page.at())) {
      return;
    }
    findings.checked();
    findings.broken(
        "user %d read room %d, asked for after their removal was answered"
            .formatted(page.user(), page.room()),
        out.line(),
        line);
  }

  /**
   * An ack for a message that is never stored is not a violation, because the sender is notified of
   * the rejection later.
   */
  private void wrote(Event.Ack ack, long line) {
    if (!facts.wasSent(ack.n())) {
      return;
    }
    findings.checked();
    int room = facts.roomOf(ack.n());
    Outside out = memberships.outside(room, facts.userOf(ack.n()), facts.firstAt(ack.n()));
    var row = history.of(ack.n());
    if (out != null && out.holds(ack.at()) && row != null) {
      findings.broken(
          "user %d wrote to room %d, sent after their removal was answered"
              .formatted(facts.userOf(ack.n()), room),
          List.of(out.line(), facts.sendLine(ack.n()), line),
          List.of(row));
    }
  }

  @Override
  public Verdict verdict() {
    return findings.verdict("bound for live delivery after a removal: " + BOUND.toSeconds() + " s");
  }
}
