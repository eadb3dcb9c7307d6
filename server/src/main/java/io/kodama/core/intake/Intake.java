package io.kodama.core.intake;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.Receipt;
import io.kodama.core.intake.SubmissionOutcome.Accepted;
import io.kodama.core.intake.SubmissionOutcome.Busy;
import io.kodama.core.intake.SubmissionOutcome.RateLimited;
import io.kodama.core.intake.SubmissionOutcome.Reason;
import io.kodama.core.intake.SubmissionOutcome.Rejected;
import io.kodama.core.intake.SubmissionValidator.Proceed;
import io.kodama.core.intake.SubmissionValidator.Respond;
import io.kodama.core.intake.SubmissionValidator.Unapproved;
import io.kodama.core.rules.MessageCheck;
import io.kodama.core.rules.RecentMessages;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.rules.RoomFacts;
import io.kodama.core.rules.RoomPolicy;
import io.kodama.core.rules.Rule;
import io.kodama.core.rules.SendingRules;
import io.kodama.core.rules.SlowModeTracker;
import io.kodama.core.store.MessageStore;
import io.kodama.model.Draft;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageKey;
import io.kodama.model.MessageText;
import io.kodama.model.Poll;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.Cancellation;
import io.kodama.platform.telemetry.MessageTracer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts messages from all entry points of this process. Cheap checks run first; the message is
 * then appended to the log, whose receipt determines the outcome. Callable from any thread,
 * including event loops: blocks only if the {@link MessageAuthor} does.
 */
public final class Intake {

  private static final Logger LOG = LoggerFactory.getLogger(Intake.class);

  /** The retry delay after an unexpected failure of the log. */
  static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private record Sender(RoomId room, UserId user) {}

  private final IngestLog ingest;
  private final AdmissionControl admissionControl;
  private final InstantSource clock;
  private final MessageTracer traces;
  private final SubmissionValidator validator;
  private final SendingRules rules;

  /** Orders concurrent HTTP requests to checked rooms. A queue's pending work keeps it alive. */
  private final Cache<Sender, SubmissionQueue> requestQueues =
      Caffeine.newBuilder().weakValues().build();

  public Intake(
      IngestLog ingest,
      AdmissionControl admissionControl,
      MessageStore messages,
      SendingRules rules,
      InstantSource clock,
      MessageTracer traces) {
    this.validator = new SubmissionValidator(messages, rules, clock);
    this.ingest = ingest;
    this.rules = rules;
    this.admissionControl = admissionControl;
    this.clock = clock;
    this.traces = traces;
  }

  /**
   * Accepts or rejects a message. Messages that one thread submits for one room keep their order.
   * The stage always completes normally: immediately if the message did not reach the log,
   * otherwise on any thread, within the timeouts of the store, the backend's check and the log.
   */
  public CompletionStage<SubmissionOutcome> submit(
      MessageSubmission submission, MessageAuthor author) {
    Duration wait = author.acquirePermit();
    if (wait != null) {
      return CompletableFuture.completedStage(new RateLimited(wait));
    }
    Reason invalid = validate(submission);
    if (invalid != null) {
      return CompletableFuture.completedStage(new Rejected(invalid));
    }
    RoomId room = submission.roomId();
    if (room == null || !author.isMemberOf(room)) {
      return CompletableFuture.completedStage(new Rejected(Reason.NOT_MEMBER));
    }
    MessageKey message = new MessageKey(room, author.userId(), submission.clientId());
    RoomAction post = submission.toAction(submission.options().toExtras());
    RoomFacts facts =
        rules.factsForSending(room, author.userId(), author.isArchived(room), author.postsFreely());
    Rule broken = RoomPolicy.decide(post, facts);
    if (broken != null) {
      SubmissionOutcome forbidden = new SubmissionOutcome.Forbidden(broken);
      // In an archived room, a client is told to retry until the store can rule out a duplicate.
      return broken == Rule.ARCHIVED
          ? validator.rejectUnlessRetry(message, forbidden)
          : rejectByRule(message, forbidden);
    }
    if (rules.isBackendType(submission.messageType()) && !author.isBackend()) {
      return rejectByRule(message, new Rejected(Reason.BACKEND_TYPE));
    }
    Reason outdated = checkRetiredForms(submission);
    if (outdated != null) {
      return validator.rejectUnlessRetry(message, new Rejected(outdated));
    }
    if (!GatedDrafts.areSupported(submission, rules.versions())) {
      return rejectByRule(message, new Rejected(Reason.UPGRADING));
    }
    // PostgreSQL stops when it cannot write its WAL, which would also end reading.
    if (ingest.isDiskFull() || !admissionControl.admits(message)) {
      return CompletableFuture.completedStage(new Busy(Receipt.Busy.forFillLevel(1).retryAfter()));
    }
    Duration slowMode = author.isDryRun() ? Duration.ZERO : RoomPolicy.slowMode(post, facts);
    return append(message, submission, author, slowMode);
  }

  /**
   * Rejects a message unless it is a retry of an accepted one. During a database outage, only the
   * retries of this process's recent messages are recognized.
   */
  private CompletionStage<SubmissionOutcome> rejectByRule(
      MessageKey message, SubmissionOutcome rejection) {
    return reject(message, rejection, rejection);
  }

  /** Like {@link #rejectByRule}, but the outcome is busy until the store can rule out a retry. */
  private CompletionStage<SubmissionOutcome> rejectUnapproved(
      MessageKey message, SubmissionOutcome rejection) {
    return reject(message, rejection, new Busy(RETRY_AFTER));
  }

  private CompletionStage<SubmissionOutcome> reject(
      MessageKey message, SubmissionOutcome rejection, SubmissionOutcome duringOutage) {
    return switch (rules.recentMessages().find(message)) {
      case ACCEPTED -> CompletableFuture.completedStage(new Accepted(now()));
      case PENDING -> CompletableFuture.completedStage(new Busy(RETRY_AFTER));
      case UNKNOWN ->
          rules.isStoreAvailable()
              ? validator.rejectUnlessRetry(message, rejection)
              : CompletableFuture.completedStage(duringOutage);
    };
  }

  /** Returns whether the application's backend may check the messages of a room. */
  public boolean isChecked(RoomId room) {
    return rules.checkFor(room) != null;
  }

  /** Returns whether a {@link Busy} outcome is due to a full disk. */
  public boolean isDiskFull() {
    return ingest.isDiskFull();
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }

  /**
   * Appends a message. One that needs a store query or the backend's check, and those behind it, go
   * through the author's queue.
   */
  private CompletionStage<SubmissionOutcome> append(
      MessageKey message, MessageSubmission submission, MessageAuthor author, Duration slowMode) {
    SubmissionQueue queue = author.submissionQueue();
    long newest = submission.placement().isPlain() ? 0 : author.newestSeq(message.roomId());
    boolean needsCheck = validator.needsCheck(submission, newest);
    MessageCheck check = author.isApproved() ? null : rules.checkFor(message.roomId());
    if (check == null
        && (queue == null || queue.isIdle(message.roomId()))
        && !needsCheck
        && submission.options().forward() == null) {
      return appendUnlessTooSoon(
          message, submission, submission.options().toExtras(), author, slowMode);
    }
    QueuedMessage queued =
        new QueuedMessage(
            message,
            submission.weight(),
            check,
            validator.resolver(message, submission, newest, author.needsAssigneeCheck(), check),
            resolution ->
                switch (resolution) {
                  // The worker would drop the message of a member who left during the check.
                  case Proceed _ when check != null && !author.isMemberOf(message.roomId()) ->
                      rejectUnapproved(message, new Rejected(Reason.NOT_MEMBER));
                  case Proceed(MessageExtras extras) ->
                      appendUnlessTooSoon(message, submission, extras, author, slowMode);
                  case Respond(SubmissionOutcome response) ->
                      CompletableFuture.completedStage(response);
                  case Unapproved(SubmissionOutcome response) ->
                      rejectUnapproved(message, response);
                });
    if (queue != null) {
      queue.add(queued);
    } else if (check == null) {
      new SubmissionQueue().add(queued);
    } else {
      Cancellation.current().onCancel(queued::cancel);
      requestQueues
          .get(new Sender(message.roomId(), message.userId()), _ -> new SubmissionQueue())
          .add(queued);
    }
    return queued.outcome;
  }

  /** Returns the reason to reject a message that was once acceptable, or null. */
  private static @Nullable Reason checkRetiredForms(MessageSubmission submission) {
    String type = submission.messageType();
    if (type != null && MessageText.isReserved(type)) {
      return Reason.RESERVED_TYPE;
    }
    return MessageText.isBlank(type, submission.content()) && submission.needsText()
        ? Reason.EMPTY
        : null;
  }

  /** Returns the reason why the format of a submission is invalid, or null. */
  public static @Nullable Reason validate(MessageSubmission submission) {
    if (submission.messageType() != null && !MessageText.isValidType(submission.messageType())) {
      return Reason.BAD_TYPE;
    }
    if (submission.hasTooManyFiles()) {
      return Reason.TOO_MANY_FILES;
    }
    Poll poll = submission.options().poll();
    if (poll != null && !poll.isValid()) {
      return Reason.BAD_POLL;
    }
    if ((poll != null || submission.options().forward() != null)
        && !MessageText.isText(submission.messageType())) {
      return Reason.TEXT_TYPE_REQUIRED;
    }
    if (submission.isInvalidNote()) {
      return Reason.BAD_NOTE;
    }
    return switch (submission.checkContent()) {
      case OK -> null;
      case EMPTY -> submission.needsText() ? Reason.EMPTY : null;
      case TOO_LONG -> Reason.TOO_LONG;
      case NOT_TEXT -> Reason.NOT_TEXT;
    };
  }

  /** Applies slow mode. It is the last check, because only accepted messages start an interval. */
  private CompletionStage<SubmissionOutcome> appendUnlessTooSoon(
      MessageKey message,
      MessageSubmission submission,
      MessageExtras extras,
      MessageAuthor author,
      Duration interval) {
    if (interval.isZero()
        || rules.recentMessages().find(message) == RecentMessages.State.ACCEPTED) {
      return appendToLog(message, submission, extras, author, now());
    }
    SlowModeTracker.Post post = new SlowModeTracker.Post(message, now());
    Duration wait = rules.slowMode().tryAcquire(post, interval);
    if (wait != null) {
      return rejectByRule(message, new SubmissionOutcome.SlowMode(wait));
    }
    return appendToLog(message, submission, extras, author, post.acceptedAt())
        .whenComplete(
            (outcome, _) -> {
              if (!(outcome instanceof Accepted)) {
                rules.slowMode().release(post);
              }
            });
  }

  private CompletionStage<SubmissionOutcome> appendToLog(
      MessageKey message,
      MessageSubmission submission,
      MessageExtras extras,
      MessageAuthor author,
      Instant acceptedAt) {
    author.beforeAppend();
    int slot = rules.recentMessages().add(message);
    String type = submission.isFilesOnly() ? Message.FILE_TYPE : submission.messageType();
    return ingest
        .append(
            new Draft(
                message.roomId(),
                author.userId(),
                submission.clientId(),
                type == null ? MessageText.DEFAULT_TYPE : type,
                submission.storedContent(extras),
                acceptedAt,
                author.origin(),
                submission.placement(),
                submission.fileIds(),
                submission.buttons(),
                extras,
                /* importedState= */ null,
                /* keepsThreadUnread= */ false))
        .handle(
            (receipt, failure) -> {
              rules.recentMessages().complete(slot, message, receipt instanceof Receipt.Durable);
              if (failure != null) {
                LOG.atError().setCause(failure).log("Failed to append to the ingest log");
                return new Busy(RETRY_AFTER);
              }
              return switch (receipt) {
                case Receipt.Durable() -> {
                  traces.recordAck(submission.clientId(), acceptedAt);
                  yield new Accepted(acceptedAt);
                }
                case Receipt.Busy(Duration retryAfter) -> new Busy(retryAfter);
                case Receipt.Refused(var reason) -> new Rejected(Reason.of(reason));
              };
            });
  }
}
