package io.kodama.feature.scheduled;

import io.kodama.core.api.BackendMessageGuard;
import io.kodama.core.api.CoreStores;
import io.kodama.core.api.MessageSubmitter;
import io.kodama.core.api.RoomGuard;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.Receipt;
import io.kodama.core.intake.Intake;
import io.kodama.core.intake.MessageAuthor;
import io.kodama.core.intake.MessageSubmission;
import io.kodama.core.intake.SubmissionOutcome;
import io.kodama.core.intake.SubmissionQueue;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rules.SendingRuleStore;
import io.kodama.core.rules.SendingRules;
import io.kodama.model.Draft;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.telemetry.MessageTracer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Runs a message through the intake, but holds its draft back from the ingest log. Rate limits and
 * admission control do not apply. Thread-safe and blocking.
 */
record IntakeCheck(CoreStores stores, InstantSource clock, MessageTracer traces) {

  sealed interface Result {}

  /** The message passed all checks. The caller must call {@link #settle}. */
  record Passed(Draft draft, CompletableFuture<Receipt> receipt) implements Result {

    /** Reports whether the draft will be sent. Only then does it count for slow mode. */
    void settle(boolean willBeSent) {
      receipt.complete(willBeSent ? new Receipt.Durable() : new Receipt.Busy(Duration.ZERO));
    }
  }

  /** The error that an HTTP request to send the message would get. */
  record Rejected(ApiException error) implements Result {}

  /**
   * A store did not respond, the message must wait for an upgrade, or a message with the same
   * client id was already accepted.
   */
  record Undecided() implements Result {}

  /** Checks a message that is due. */
  Result check(MessageSubmission submission, UserId sender) {
    return submit(submission, new Author(stores.sendingRules(), sender, false));
  }

  /** Throws unless the sender could send the message now, and the backend approves it. */
  void requireSendable(MessageSubmission submission, UserId sender) {
    Optional<ApiException> error = dryRun(submission, sender);
    if (error.isPresent()) {
      throw error.get();
    }
    requireApproval(submission, sender);
  }

  /** Returns the error that sending the message now would cause, ignoring slow mode. */
  Optional<ApiException> dryRun(MessageSubmission submission, UserId sender) {
    return switch (submit(submission, new Author(stores.sendingRules(), sender, true))) {
      case Passed passed -> {
        passed.settle(false);
        yield Optional.empty();
      }
      case Rejected(ApiException error) -> Optional.of(error);
      case Undecided() -> Optional.empty();
    };
  }

  /**
   * Throws unless the application's backend approves the message. Call it before new content is
   * stored: the check does not run when the message is due, where it would delay all others.
   */
  void requireApproval(MessageSubmission submission, UserId sender) {
    new BackendMessageGuard(stores.sendingRules(), stores.messages())
        .requireApproval(submission, sender);
  }

  private Result submit(MessageSubmission submission, Author author) {
    CompletableFuture<Result> held = new CompletableFuture<>();
    Intake intake =
        new Intake(
            new HoldingLog(held),
            _ -> true,
            stores.messages(),
            stores.sendingRules(),
            clock,
            traces);
    return held.applyToEither(
            intake.submit(submission, author).thenApply(IntakeCheck::toResult), result -> result)
        .join();
  }

  private static Result toResult(SubmissionOutcome outcome) {
    return switch (outcome) {
      case SubmissionOutcome.Rejected(var reason) ->
          reason == SubmissionOutcome.Reason.UPGRADING
              ? new Undecided()
              : new Rejected(MessageSubmitter.toProblem(reason));
      case SubmissionOutcome.Forbidden(var rule) -> new Rejected(RoomGuard.toProblem(rule));
      case SubmissionOutcome.SlowMode slow ->
          new Rejected(ApiException.rateLimited(slow.text(), slow.retryAfter()));
      case SubmissionOutcome.CheckRejected _, SubmissionOutcome.CheckUnavailable _ ->
          throw new IllegalStateException("A scheduled message is already approved.");
      case SubmissionOutcome.Accepted _,
          SubmissionOutcome.Busy _,
          SubmissionOutcome.RateLimited _ ->
          new Undecided();
    };
  }

  /** Hands one draft to the caller, who decides its receipt. */
  private record HoldingLog(CompletableFuture<Result> held) implements IngestLog {
    @Override
    public CompletionStage<Receipt> append(Draft draft) {
      Passed passed = new Passed(draft, new CompletableFuture<>());
      held.complete(passed);
      return passed.receipt();
    }

    @Override
    public int partitions() {
      return 1;
    }

    @Override
    public boolean isReady() {
      return true;
    }

    @Override
    public void close() {}
  }

  private static final class Author implements MessageAuthor {
    private final SendingRules rules;
    private final UserId userId;
    private final boolean dryRun;
    private final SubmissionQueue queue = new SubmissionQueue(Runnable::run);
    private SendingRuleStore.@Nullable Sender sender;

    Author(SendingRules rules, UserId userId, boolean dryRun) {
      this.rules = rules;
      this.userId = userId;
      this.dryRun = dryRun;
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
      return null;
    }

    @Override
    public boolean isApproved() {
      return true;
    }

    @Override
    public boolean isDryRun() {
      return dryRun;
    }

    @Override
    public boolean needsAssigneeCheck() {
      return dryRun;
    }

    @Override
    public boolean isMemberOf(RoomId room) {
      sender = rules.loadSender(room, userId).orElse(null);
      return sender != null;
    }

    @Override
    public boolean isArchived(RoomId room) {
      return Objects.requireNonNull(sender).archived();
    }

    @Override
    public long newestSeq(RoomId room) {
      return Objects.requireNonNull(sender).newestSeq();
    }

    @Override
    public SubmissionQueue submissionQueue() {
      return queue;
    }
  }
}
