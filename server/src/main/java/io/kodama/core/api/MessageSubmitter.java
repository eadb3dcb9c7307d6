package io.kodama.core.api;

import io.kodama.core.intake.Intake;
import io.kodama.core.intake.MessageAuthor;
import io.kodama.core.intake.MessageSubmission;
import io.kodama.core.intake.SubmissionOutcome;
import io.kodama.core.intake.SubmissionOutcome.Reason;
import io.kodama.core.intake.SubmissionQueue;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.TimedWaits;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.RoomPosition;
import io.kodama.model.Draft;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Submits a message from the HTTP API to the intake and waits until it is durable. */
public final class MessageSubmitter {

  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private final RoomStore rooms;
  private final Intake intake;
  private final ApiRateLimits limits;
  private final Duration receiptDeadline;

  public MessageSubmitter(
      RoomStore rooms, Intake intake, ApiRateLimits limits, Duration receiptTimeout) {
    this.rooms = rooms;
    this.intake = intake;
    this.limits = limits;
    this.receiptDeadline = receiptTimeout.plusSeconds(1);
  }

  /**
   * Returns the time at which the message was accepted.
   *
   * @throws ApiException if it was not accepted
   */
  public Instant send(MessageSubmission submission, UserId author) {
    SubmissionOutcome outcome =
        TimedWaits.await(
                intake.submit(submission, new HttpAuthor(author)),
                receiptDeadline,
                "Message submission")
            .orElseGet(() -> new SubmissionOutcome.Busy(RETRY_AFTER));
    return switch (outcome) {
      case SubmissionOutcome.Accepted(Instant timestamp) -> timestamp;
      case SubmissionOutcome.Busy(Duration retryAfter) ->
          throw ApiException.busy(
              "The server could not confirm that the message was accepted. Retry with the same"
                  + " client_id.",
              retryAfter);
      case SubmissionOutcome.RateLimited(Duration retryAfter) ->
          throw ApiException.rateLimited(retryAfter);
      case SubmissionOutcome.Rejected(Reason reason) -> throw toProblem(reason);
    };
  }

  private static ApiException toProblem(Reason reason) {
    return switch (reason) {
      case NOT_MEMBER -> RoomAccess.notFound();
      case TOO_LONG -> ApiException.of(Code.TOO_LARGE, reason.text());
      case ARCHIVED, NAMES_TOO_MANY -> ApiException.notAllowed(reason.text());
      case EMPTY,
          NOT_TEXT,
          BAD_TYPE,
          RESERVED_TYPE,
          NO_SUCH_MESSAGE,
          NO_SUCH_FILE,
          TOO_MANY_FILES,
          UNSTORABLE ->
          ApiException.invalid(reason.text());
    };
  }

  /** The caller as an author, whose membership is read from the store. */
  private final class HttpAuthor implements MessageAuthor {

    private final UserId userId;
    private final SubmissionQueue line = new SubmissionQueue(Runnable::run);
    private long newestSeq;
    private boolean archived;

    HttpAuthor(UserId userId) {
      this.userId = userId;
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
      List<RoomPosition> positions = rooms.listPositions(userId, List.of(room));
      for (RoomPosition position : positions) {
        newestSeq = position.head().seq();
        archived = position.archived();
      }
      return !positions.isEmpty();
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
    public SubmissionQueue submissionQueue() {
      return line;
    }
  }
}
