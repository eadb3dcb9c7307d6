package io.kodama.feature.email;

import io.kodama.core.auth.TeamRules;
import io.kodama.core.store.Actor;
import io.kodama.feature.email.LetterStore.Receiver;
import io.kodama.feature.email.LetterStore.Subject;
import io.kodama.feature.email.LetterStore.Waiting;
import io.kodama.feature.invitations.Invitations;
import io.kodama.feature.signin.password.ResetCodes;
import io.kodama.model.UserId;
import io.kodama.platform.mail.Carrier;
import io.kodama.platform.mail.Carrier.Outcome;
import io.kodama.platform.mail.Letter;
import io.kodama.platform.runtime.Patience;
import io.kodama.platform.runtime.Workers;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.telemetry.Metrics.Mailed;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the email queued in the outbox, a few at a time. Temporary failures, including SMTP
 * outages, are retried with increasing delays for a day. Several processes can share the work. Runs
 * on dedicated virtual threads.
 */
public final class Mailer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Mailer.class);

  /** Microsoft 365 allows three concurrent SMTP connections per mailbox. */
  private static final int AT_ONCE = 3;

  /** Longer than any delivery attempt. */
  private static final Duration LEASE = Duration.ofMinutes(5);

  private static final Patience PATIENCE =
      new Patience(Duration.ofSeconds(15), 7, Duration.ofDays(1));

  /** The validity of a registration link. */
  private static final Duration TO_JOIN = Duration.ofDays(1);

  /** The actor recorded for password reset links that were requested without signing in. */
  private static final Actor BY_MAIL = new Actor(null, "mail", "");

  /** The services needed to compose emails. */
  public record Desk(
      LetterStore letters, ResetCodes resets, Invitations invitations, TeamRules rules) {}

  private final Desk desk;
  private final Carrier carrier;
  private final String publicUrl;
  private final InstantSource clock;
  private final Metrics metrics;
  private final Workers workers = new Workers("mailer", AT_ONCE, this::work);

  /**
   * @param publicUrl the base URL of links
   */
  public Mailer(
      Desk desk, Carrier carrier, String publicUrl, InstantSource clock, Metrics metrics) {
    this.desk = desk;
    this.carrier = carrier;
    this.publicUrl = publicUrl;
    this.clock = clock;
    this.metrics = metrics;
  }

  public void start() {
    workers.start();
  }

  private boolean work() {
    Optional<Waiting> letter = desk.letters().take(clock.instant(), LEASE);
    letter.ifPresent(this::deal);
    return letter.isPresent();
  }

  private void deal(Waiting waiting) {
    if (waiting.subject() instanceof Subject.Forgotten
        || waiting.subject() instanceof Subject.Joining) {
      Instant now = clock.instant();
      desk.letters().resolve(waiting, now, now.plus(TO_JOIN));
      return;
    }
    Optional<Letter> written = write(waiting);
    if (written.isEmpty()) {
      desk.letters().remove(waiting); // The email no longer has a recipient.
      return;
    }
    Letter letter = written.get();
    Instant now = clock.instant();
    switch (carrier.carry(letter)) {
      case Outcome.Taken() -> {
        metrics.mailed(Mailed.SENT);
        desk.letters().remove(waiting);
      }
      case Outcome.Refused(String reason) -> giveUp(waiting, letter, reason);
      case Outcome.Later(String reason) -> {
        if (PATIENCE.isOver(Duration.between(waiting.createdAt(), now))) {
          giveUp(waiting, letter, reason);
        } else {
          metrics.mailed(Mailed.POSTPONED);
          LOG.warn("cannot send an email, retrying later: {}", reason);
          desk.letters().postpone(waiting, now.plus(PATIENCE.pause(waiting.attempts() - 1)));
        }
      }
    }
  }

  private void giveUp(Waiting waiting, Letter letter, String reason) {
    metrics.mailed(Mailed.REFUSED);
    LOG.warn("an email cannot be delivered: {}", reason);
    desk.letters().giveUp(waiting, letter.to(), reason, clock.instant());
  }

  private Optional<Letter> write(Waiting waiting) {
    Wording wording = Wording.of(waiting.language());
    return switch (waiting.subject()) {
      case Subject.Forgotten _, Subject.Joining _ -> Optional.empty();
      case Subject.Reset(UserId user) ->
          desk.letters().receiver(user).flatMap(to -> reset(user, to, wording));
      case Subject.Invite(long id) ->
          desk.invitations()
              .address(id)
              .map(
                  invite ->
                      wording.invite(
                          invite.addressee(), team(), publicUrl + "/invite/" + invite.code()));
    };
  }

  private Optional<Letter> reset(UserId user, Receiver to, Wording wording) {
    return desk.resets()
        .make(user, BY_MAIL)
        .map(made -> wording.reset(to, team(), publicUrl + "/reset/" + made.code()));
  }

  private String team() {
    return desk.rules().now().name();
  }

  /** Does not wait for emails in flight. They become due again when their lease expires. */
  @Override
  public void close() {
    workers.close();
  }
}
