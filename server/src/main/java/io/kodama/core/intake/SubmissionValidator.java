package io.kodama.core.intake;

import io.kodama.core.intake.SubmissionOutcome.Accepted;
import io.kodama.core.intake.SubmissionOutcome.Busy;
import io.kodama.core.intake.SubmissionOutcome.Reason;
import io.kodama.core.intake.SubmissionOutcome.Rejected;
import io.kodama.core.rules.MessageCheck;
import io.kodama.core.rules.RecentMessages;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.rules.RoomPolicy;
import io.kodama.core.rules.Rule;
import io.kodama.core.rules.SendingRules;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Attachment;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageKey;
import io.kodama.model.MessageRequest;
import io.kodama.model.Placement;
import io.kodama.model.SendOptions;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.Cancellation;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.outbound.FairShareLimiter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Validates the few messages that require a store query. Each query runs on a virtual thread.
 * Concurrency is limited, and the outcome is busy if the user has too many queries waiting.
 * Thread-safe.
 *
 * <p>A message is rejected for a reason that needs the store, or that may have arisen after it was
 * first sent, only if it is not a retry: a client that missed the ack retries and is guaranteed to
 * get one. This class recognizes retries by the stored message; {@link Intake} also recognizes
 * those whose original it has appended to the log.
 */
final class SubmissionValidator {

  private static final Logger LOG = LoggerFactory.getLogger(SubmissionValidator.class);
  private static final int MAX_CONCURRENT_QUERIES = 8;
  private static final int MAX_WAITING = 1_000;
  private static final int MAX_WAITING_PER_USER = 256;

  /** The store is considered unavailable after this time. */
  private static final Duration STORE_TIMEOUT = Duration.ofSeconds(1);

  /** A forward cannot proceed without its source, so it waits longer. */
  private static final Duration FORWARD_TIMEOUT = Duration.ofSeconds(3);

  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private final MessageStore messages;
  private final SendingRules rules;
  private final InstantSource clock;
  private final FairShareLimiter<UserId> waiting =
      new FairShareLimiter<>(MAX_WAITING, MAX_WAITING_PER_USER);
  private final Semaphore queryPermits = new Semaphore(MAX_CONCURRENT_QUERIES, true);

  SubmissionValidator(MessageStore messages, SendingRules rules, InstantSource clock) {
    this.messages = messages;
    this.rules = rules;
    this.clock = clock;
  }

  /** Rejects a message that is no longer acceptable, unless it is a retry of a stored message. */
  CompletionStage<SubmissionOutcome> rejectUnlessRetry(
      MessageKey message, SubmissionOutcome rejection) {
    return queryAsync(
        message.userId(), () -> rejectUnlessStored(message, rejection), new Busy(RETRY_AFTER));
  }

  /** The result of {@link #resolve}. */
  sealed interface Resolution {}

  record Proceed(MessageExtras extras) implements Resolution {}

  record Respond(SubmissionOutcome outcome) implements Resolution {}

  /** The backend has not approved the message. The outcome applies unless it is a retry. */
  record Unapproved(SubmissionOutcome outcome) implements Resolution {}

  /**
   * Returns a function that starts the message's store queries, and then the backend's check. A
   * message waits for the start of its check for at most the check's timeout.
   */
  Function<Cancellation, CompletionStage<Resolution>> resolver(
      MessageKey message,
      MessageSubmission submission,
      long newestSeq,
      boolean checksAssignees,
      @Nullable MessageCheck check) {
    if (check == null) {
      return _ -> resolve(message, submission, newestSeq, checksAssignees);
    }
    // A late check is not shortened instead: with check-failure=allow, its timeout would pass it.
    Instant latestStart = clock.instant().plus(check.timeout());
    return cancellation ->
        clock.instant().isAfter(latestStart)
            ? CompletableFuture.completedStage(
                new Unapproved(new SubmissionOutcome.CheckUnavailable()))
            : resolveAndCheck(message, submission, newestSeq, checksAssignees, check, cancellation);
  }

  private CompletionStage<Resolution> resolveAndCheck(
      MessageKey message,
      MessageSubmission submission,
      long newestSeq,
      boolean checksAssignees,
      MessageCheck check,
      Cancellation cancellation) {
    return resolve(message, submission, newestSeq, checksAssignees)
        .thenCompose(
            resolution ->
                resolution instanceof Proceed proceed
                    ? check
                        .check(
                            submission.toCheckedContent(message.userId(), proceed.extras()),
                            cancellation)
                        .thenApply(verdict -> toResolution(verdict, proceed))
                    : CompletableFuture.completedStage(resolution));
  }

  private static Resolution toResolution(MessageCheck.Verdict verdict, Proceed proceed) {
    return switch (verdict) {
      case MessageCheck.Allowed() -> proceed;
      case MessageCheck.Denied(String reason) ->
          new Unapproved(new SubmissionOutcome.CheckRejected(reason));
      case MessageCheck.Unavailable() -> new Unapproved(new SubmissionOutcome.CheckUnavailable());
    };
  }

  /** Runs {@link #check} if it is needed, and reads the source of a forward. */
  private CompletionStage<Resolution> resolve(
      MessageKey message, MessageSubmission submission, long newestSeq, boolean checksAssignees) {
    if (!needsCheck(submission, newestSeq)) {
      return resolveExtras(message, submission.options());
    }
    return check(message, submission, newestSeq, checksAssignees)
        .thenCompose(
            outcome ->
                outcome.isPresent()
                    ? CompletableFuture.<Resolution>completedStage(new Respond(outcome.get()))
                    : resolveExtras(message, submission.options()));
  }

  private CompletionStage<Resolution> resolveExtras(MessageKey message, SendOptions options) {
    SendOptions.ForwardSource source = options.forward();
    if (source == null) {
      return CompletableFuture.completedStage(new Proceed(options.toExtras()));
    }
    Resolution busy = new Respond(new Busy(RETRY_AFTER));
    RecentMessages.State earlier = rules.recentMessages().find(message);
    if (earlier == RecentMessages.State.ACCEPTED) {
      return CompletableFuture.completedStage(new Respond(accepted()));
    }
    return queryAsync(
            message.userId(), () -> readForward(message, source, options.toExtras()), busy)
        .completeOnTimeout(busy, FORWARD_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        // The earlier attempt may still be accepted, so this one must not be rejected.
        .thenApply(
            result ->
                earlier == RecentMessages.State.PENDING && result instanceof Respond
                    ? busy
                    : result);
  }

  private Resolution readForward(
      MessageKey message, SendOptions.ForwardSource source, MessageExtras extras) {
    try {
      MessageExtras.Forwarded copy =
          messages.readForForward(message.userId(), source.roomId(), source.seq()).orElse(null);
      MessageExtras complete = extras.withForwarded(copy);
      Rule broken =
          RoomPolicy.decide(
              new RoomAction.Post("", true, List.of(), complete), rules.factsForTexts());
      if (copy != null && broken == null) {
        return new Proceed(complete);
      }
      if (messages.isQueuedForward(message)) {
        return new Respond(accepted());
      }
      SubmissionOutcome rejection =
          broken == null
              ? new Rejected(Reason.NOT_FORWARDABLE)
              : new SubmissionOutcome.Forbidden(broken);
      return new Respond(rejectUnlessStored(message, rejection));
    } catch (StoreUnavailableException e) {
      LOG.atDebug().log("Cannot read the source of a forward: {}", e.toString());
      return new Respond(new Busy(RETRY_AFTER));
    }
  }

  /**
   * Validates a message against the store. An empty result means that it may proceed. It also
   * proceeds if the store is unavailable; the worker then drops the invalid parts.
   *
   * @param newestSeq the newest sequence number known to have reached the author
   */
  private CompletionStage<Optional<SubmissionOutcome>> check(
      MessageKey message, MessageSubmission submission, long newestSeq, boolean checksAssignees) {
    Supplier<Optional<SubmissionOutcome>> query =
        () ->
            Optional.ofNullable(
                    findRejectionReason(message, submission, newestSeq, checksAssignees))
                .map(reason -> rejectUnlessStored(message, new Rejected(reason)));
    return queryAsync(
            message.userId(), query, Optional.<SubmissionOutcome>of(new Busy(RETRY_AFTER)))
        .completeOnTimeout(Optional.empty(), STORE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Returns true if the submission needs {@link #check}. */
  boolean needsCheck(MessageSubmission submission, long newestSeq) {
    return !submission.placement().isWithin(newestSeq)
        || !submission.fileIds().isEmpty()
        || submission.options().preset().request() != null
        || rules.mayMentionTooMany(submission.content());
  }

  private @Nullable Reason findRejectionReason(
      MessageKey message, MessageSubmission submission, long newestSeq, boolean checksAssignees) {
    try {
      Placement placement = submission.placement();
      if (!placement.isWithin(newestSeq)
          && !placement.isWithin(
              messages
                  .findHeads(List.of(message.roomId()))
                  .getOrDefault(message.roomId(), RoomHead.START)
                  .seq())) {
        return Reason.NO_SUCH_MESSAGE;
      }
      if (!submission.fileIds().isEmpty()
          && !messages.areFilesAttachable(
              message.roomId(),
              message.userId(),
              submission.fileIds(),
              clock.instant().minus(Attachment.MAX_UNATTACHED_AGE))) {
        return Reason.NO_SUCH_FILE;
      }
      MessageRequest request = submission.options().preset().request();
      if (checksAssignees
          && request != null
          && !messages.areAssignable(message.roomId(), request.assigneeIds())) {
        return Reason.NOT_ASSIGNABLE;
      }
      return rules.mayMentionTooMany(submission.content())
              && messages.exceedsMentionLimit(
                  message.roomId(), message.userId(), submission.content())
          ? Reason.NAMES_TOO_MANY
          : null;
    } catch (StoreUnavailableException e) {
      LOG.atDebug().log(
          "Accepting a message without validating it against the database: {}", e.toString());
      return null;
    }
  }

  private SubmissionOutcome rejectUnlessStored(MessageKey message, SubmissionOutcome rejection) {
    try {
      return messages.findStoredKeys(List.of(message)).isEmpty() ? rejection : accepted();
    } catch (RuntimeException e) {
      LOG.warn("Cannot determine whether a message was already stored: {}", e.toString());
      return new Busy(RETRY_AFTER);
    }
  }

  private Accepted accepted() {
    return new Accepted(clock.instant().truncatedTo(ChronoUnit.MILLIS));
  }

  private <T> CompletableFuture<T> queryAsync(UserId user, Supplier<T> query, T busy) {
    if (!waiting.tryAcquire(user)) {
      return CompletableFuture.completedFuture(busy);
    }
    CompletableFuture<T> result = new CompletableFuture<>();
    Thread.ofVirtual().name("inquiry").start(() -> result.complete(runQuery(user, query, busy)));
    return result;
  }

  private <T> T runQuery(UserId user, Supplier<T> query, T busy) {
    queryPermits.acquireUninterruptibly();
    try {
      return query.get();
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("Failed to validate a message");
      return busy;
    } finally {
      queryPermits.release();
      waiting.release(user);
    }
  }
}
