package io.kodama.core.api;

import io.kodama.core.intake.Intake;
import io.kodama.core.intake.MessageAuthor;
import io.kodama.core.intake.MessageSubmission;
import io.kodama.core.intake.SubmissionOutcome;
import io.kodama.core.intake.SubmissionOutcome.Reason;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.TimedWaits;
import io.kodama.core.rules.ActingAs;
import io.kodama.core.rules.Rule;
import io.kodama.core.rules.SendingRuleStore;
import io.kodama.core.rules.SendingRules;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.model.Draft;
import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Submits a message from the HTTP API to the intake and waits until it is durable. */
public final class MessageSubmitter {

  private static final Logger LOG = LoggerFactory.getLogger(MessageSubmitter.class);
  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private final SendingRules rules;
  private final Intake intake;
  private final CommitWaiter commits;
  private final ApiRateLimits limits;
  private final Duration receiptDeadline;

  public MessageSubmitter(
      SendingRules rules,
      Intake intake,
      MessageStore messages,
      ApiRateLimits limits,
      Duration receiptTimeout) {
    this.rules = rules;
    this.intake = intake;
    this.commits = new CommitWaiter(messages::findStored, System::nanoTime);
    this.limits = limits;
    this.receiptDeadline = receiptTimeout.plusSeconds(1);
  }

  /**
   * Returns the time at which the message was accepted.
   *
   * @throws ApiException if it was not accepted
   */
  public Instant send(MessageSubmission submission, UserId author) {
    return submit(submission, new HttpAuthor(author, ActingAs.USER, false));
  }

  /**
   * Like {@link #send}, for an incoming webhook, which is exempt from slow mode and {@code
   * posts_from}.
   */
  public Instant sendAsWebhook(MessageSubmission submission, UserId author) {
    return submit(submission, new HttpAuthor(author, ActingAs.INCOMING_WEBHOOK, false));
  }

  /** Returns an accepted message once it is committed, or empty after the receipt timeout. */
  public Optional<Message> awaitCommit(MessageKey message) throws InterruptedException {
    return commits.await(message, System.nanoTime() + receiptDeadline.toNanos());
  }

  /** Like {@link #send}, for an API key with the manage right that acts for the author. */
  Instant sendAsBackend(MessageSubmission submission, UserId author) {
    return submit(submission, new HttpAuthor(author, ActingAs.BACKEND, false));
  }

  /**
   * Like {@link #send}, but waits for the commit, for about the receipt timeout in total.
   *
   * @return empty if the message is or may be accepted, but was not seen in the store in time
   * @throws ApiException only if this call certainly stores no message
   */
  public Optional<Message> sendAndAwaitCommit(MessageSubmission submission, Membership sender) {
    long deadline = System.nanoTime() + receiptDeadline.toNanos();
    HttpAuthor author = new HttpAuthor(sender.userId(), ActingAs.USER, sender.outsider());
    try {
      SubmissionOutcome outcome =
          intake
              .submit(submission, author)
              .toCompletableFuture()
              .get(receiptDeadline.toNanos(), TimeUnit.NANOSECONDS);
      if (!(outcome instanceof SubmissionOutcome.Busy && author.mayBeStored)) {
        requireAccepted(outcome);
      }
      RoomId room = Objects.requireNonNull(submission.roomId());
      return commits.await(new MessageKey(room, sender.userId(), submission.clientId()), deadline);
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("The outcome of a message submission is unknown: {}", e.toString());
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private Instant submit(MessageSubmission submission, HttpAuthor author) {
    SubmissionOutcome outcome =
        TimedWaits.await(intake.submit(submission, author), receiptDeadline, "Message submission")
            .orElseGet(() -> new SubmissionOutcome.Busy(RETRY_AFTER));
    return requireAccepted(outcome);
  }

  private Instant requireAccepted(SubmissionOutcome outcome) {
    return switch (outcome) {
      case SubmissionOutcome.Accepted(Instant timestamp) -> timestamp;
      case SubmissionOutcome.Busy(Duration retryAfter) ->
          throw intake.isDiskFull()
              ? ApiException.diskFull(retryAfter)
              : ApiException.busy(
                  "The server could not confirm that the message was accepted. Retry with the same client_id.",
                  retryAfter);
      case SubmissionOutcome.RateLimited(Duration retryAfter) ->
          throw ApiException.rateLimited(retryAfter);
      case SubmissionOutcome.SlowMode slow ->
          throw ApiException.rateLimited(slow.text(), slow.retryAfter());
      case SubmissionOutcome.CheckRejected(String reason) ->
          throw BackendMessageGuard.rejected(reason);
      case SubmissionOutcome.CheckUnavailable() -> throw BackendMessageGuard.unavailable();
      case SubmissionOutcome.Forbidden(Rule rule) -> throw RoomGuard.toProblem(rule);
      case SubmissionOutcome.Rejected(Reason reason) -> throw toProblem(reason);
    };
  }

  /** Returns the HTTP error for a rejection. */
  public static ApiException toProblem(Reason reason) {
    return switch (reason) {
      case NOT_MEMBER -> RoomAccess.notFound();
      case TOO_LONG -> ApiException.of(Code.TOO_LARGE, reason.text());
      case UPGRADING, BACKEND_TYPE, NAMES_TOO_MANY ->
          ApiException.notAllowed(reason.text()).withReason(reason.errorReason());
      case EMPTY,
          NOT_TEXT,
          BAD_TYPE,
          BAD_NOTE,
          RESERVED_TYPE,
          NO_SUCH_MESSAGE,
          NO_SUCH_FILE,
          TOO_MANY_FILES,
          BAD_POLL,
          TEXT_TYPE_REQUIRED,
          NOT_FORWARDABLE,
          NOT_ASSIGNABLE,
          UNSTORABLE ->
          ApiException.invalid(reason.text());
    };
  }

  /** The caller as an author, whose membership is read from the store. */
  private final class HttpAuthor implements MessageAuthor {

    private final UserId userId;
    private final ActingAs actor;
    private final boolean outsider;
    private long newestSeq;
    private boolean archived;
    private boolean managed;
    private volatile boolean mayBeStored;

    HttpAuthor(UserId userId, ActingAs actor, boolean outsider) {
      this.userId = userId;
      this.actor = actor;
      this.outsider = outsider;
    }

    @Override
    public boolean postsFreely() {
      return actor == ActingAs.INCOMING_WEBHOOK || (isBackend() && managed);
    }

    @Override
    public boolean isBackend() {
      return actor == ActingAs.BACKEND;
    }

    @Override
    public UserId userId() {
      return userId;
    }

    @Override
    public Draft.@Nullable Origin origin() {
      return null;
    }

    @Override
    public @Nullable Duration acquirePermit() {
      return limits.tryAcquireMessage(userId);
    }

    @Override
    public boolean isMemberOf(RoomId room) {
      SendingRuleStore.Sender sender = rules.loadSender(room, userId, outsider).orElse(null);
      if (sender == null) {
        return false;
      }
      newestSeq = sender.newestSeq();
      archived = sender.archived();
      managed = sender.managed();
      return true;
    }

    @Override
    public boolean isArchived(RoomId room) {
      return archived;
    }

    @Override
    public long newestSeq(RoomId room) {
      return newestSeq;
    }

    @Override
    public void beforeAppend() {
      mayBeStored = true;
    }
  }
}
