package io.kodama.feature.email;

import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.store.Actor;
import io.kodama.feature.email.EmailOutbox.Purpose;
import io.kodama.feature.email.EmailOutbox.QueuedEmail;
import io.kodama.feature.email.EmailOutbox.Recipient;
import io.kodama.feature.invitations.InvitationService;
import io.kodama.feature.signin.password.PasswordResetCodes;
import io.kodama.model.UserId;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.db.Database;
import io.kodama.platform.jobs.Backlog;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.WorkQueue;
import io.kodama.platform.mail.Email;
import io.kodama.platform.mail.MailTransport;
import io.kodama.platform.mail.MailTransport.Outcome;
import io.kodama.platform.runtime.ChangeSignal;
import io.kodama.platform.runtime.RetryPolicy;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the email queued in the outbox, a few at a time. Temporary failures, including SMTP
 * outages, are retried with increasing delays for a day. Several processes can share the work.
 *
 * @param publicUrl the base URL of links
 */
public record Mailer(
    Dependencies dependencies,
    MailTransport transport,
    String publicUrl,
    InstantSource clock,
    Metrics metrics)
    implements WorkQueue<QueuedEmail> {

  public static final Job JOB =
      Job.of("email-delivery", Duration.ofSeconds(1))
          .formerly("mailer")
          .skipping(TextKey.SKIPPED_EMAIL);

  /** The outcome of sending an email. */
  private enum EmailOutcome {
    SENT,
    /** The mail server failed temporarily. */
    POSTPONED,
    /** The email is undeliverable. */
    REFUSED
  }

  static final Meter.Counters EMAILS =
      new Meter.Counters("kodama.mail.letters", "E-mails", "outcome", EmailOutcome.class);

  private static final Logger LOG = LoggerFactory.getLogger(Mailer.class);

  /** Microsoft 365 allows three concurrent SMTP connections per mailbox. */
  private static final int CONCURRENCY = 3;

  /** Longer than any delivery attempt. */
  private static final Duration LEASE = Duration.ofMinutes(5);

  private static final RetryPolicy RETRY_POLICY =
      new RetryPolicy(Duration.ofSeconds(15), 7, Duration.ofDays(1));

  /** The validity of a registration link. */
  private static final Duration REGISTRATION_LINK_TTL = Duration.ofDays(1);

  /** The actor recorded for password reset links that were requested without signing in. */
  private static final Actor MAIL_ACTOR = new Actor(null, "mail", "");

  /** The services needed to compose emails. */
  public record Dependencies(
      EmailOutbox outbox,
      PasswordResetCodes resets,
      InvitationService invitations,
      TeamSettingsService teamSettings) {}

  @Override
  public Limits limits() {
    return new Limits(CONCURRENCY, LEASE);
  }

  @Override
  public ChangeSignal changes(Database source) {
    return source.commitMonitor().changes("letters");
  }

  @Override
  public Backlog backlog(Instant now) {
    return dependencies.outbox().backlog();
  }

  @Override
  public List<QueuedEmail> claim(Instant now, Instant leaseEnd, int limit) {
    return dependencies.outbox().leaseNext(now, LEASE).stream().toList();
  }

  @Override
  public String key(QueuedEmail queued) {
    return "email " + queued.id();
  }

  @Override
  public void setAside(QueuedEmail queued) {
    metrics.increment(EmailOutcome.REFUSED);
    dependencies
        .outbox()
        .markUndeliverable(queued, "", "An internal error occurred.", clock.instant());
  }

  @Override
  public void process(QueuedEmail queued) {
    if (queued.purpose() instanceof Purpose.ForgotPassword
        || queued.purpose() instanceof Purpose.SelfRegistration) {
      Instant now = clock.instant();
      dependencies.outbox().resolve(queued, now, now.plus(REGISTRATION_LINK_TTL));
      return;
    }
    Optional<Email> composed = compose(queued);
    if (composed.isEmpty()) {
      dependencies.outbox().delete(queued); // The email no longer has a recipient.
      return;
    }
    Email email = composed.get();
    Instant now = clock.instant();
    switch (transport.send(email)) {
      case Outcome.Accepted() -> {
        metrics.increment(EmailOutcome.SENT);
        dependencies.outbox().delete(queued);
      }
      case Outcome.Rejected(String reason) -> giveUp(queued, email, reason);
      case Outcome.RetryLater(String reason) -> {
        if (RETRY_POLICY.isExpired(Duration.between(queued.createdAt(), now))) {
          giveUp(queued, email, reason);
        } else {
          metrics.increment(EmailOutcome.POSTPONED);
          LOG.warn("Failed to send an email; will retry: {}", reason);
          dependencies
              .outbox()
              .reschedule(queued, now.plus(RETRY_POLICY.delay(queued.attempts() - 1)));
        }
      }
    }
  }

  private void giveUp(QueuedEmail queued, Email email, String reason) {
    metrics.increment(EmailOutcome.REFUSED);
    LOG.warn("Failed to deliver an email; giving up: {}", reason);
    dependencies.outbox().markUndeliverable(queued, email.to(), reason, clock.instant());
  }

  private Optional<Email> compose(QueuedEmail queued) {
    EmailTemplates templates = EmailTemplates.of(queued.language());
    return switch (queued.purpose()) {
      case Purpose.VerifyAddress(UserId user, String email) ->
          changes().recipient(user, email).flatMap(to -> composeVerification(user, to, templates));
      case Purpose.AddressChanged(UserId user, String oldEmail) ->
          changes().recipient(user, oldEmail).map(to -> templates.addressChanged(to, teamName()));
      case Purpose.ForgotPassword _, Purpose.SelfRegistration _ -> Optional.empty();
      case Purpose.PasswordReset(UserId user) ->
          dependencies
              .outbox()
              .findRecipient(user)
              .flatMap(to -> composeReset(user, to, templates));
      case Purpose.Invite(long id) ->
          dependencies
              .invitations()
              .issueEmailCode(id)
              .map(
                  invite ->
                      templates.invite(
                          invite.addressee(),
                          invite.account(),
                          teamName(),
                          publicUrl + "/invite/" + invite.code()));
    };
  }

  private Optional<Email> composeReset(UserId user, Recipient to, EmailTemplates templates) {
    return dependencies
        .resets()
        .create(user, MAIL_ACTOR)
        // A change of address revokes only the links that existed before it.
        .filter(
            _ ->
                dependencies
                    .outbox()
                    .findRecipient(user)
                    .map(Recipient::address)
                    .equals(Optional.of(to.address())))
        .map(created -> templates.reset(to, teamName(), publicUrl + "/reset/" + created.code()));
  }

  private Optional<Email> composeVerification(UserId user, Recipient to, EmailTemplates templates) {
    return changes()
        .issueCode(user, to.address(), clock.instant())
        .map(
            code -> templates.verification(to, teamName(), publicUrl + "/settings?verify=" + code));
  }

  private EmailChangeStore changes() {
    return new EmailChangeStore(dependencies.outbox().database());
  }

  private String teamName() {
    return dependencies.teamSettings().current().name();
  }
}
