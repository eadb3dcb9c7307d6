package io.kodama.core.api;

import io.kodama.core.intake.Author;
import io.kodama.core.intake.Intake;
import io.kodama.core.intake.Line;
import io.kodama.core.intake.Outcome;
import io.kodama.core.intake.Outcome.Reason;
import io.kodama.core.intake.Submission;
import io.kodama.core.rest.Limits;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Problem.Code;
import io.kodama.core.rest.Waits;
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
public final class Sending {

  private static final Duration RETRY = Duration.ofSeconds(1);

  private final RoomStore rooms;
  private final Intake intake;
  private final Limits limits;
  private final Duration receiptWait;

  public Sending(RoomStore rooms, Intake intake, Limits limits, Duration receiptTimeout) {
    this.rooms = rooms;
    this.intake = intake;
    this.limits = limits;
    this.receiptWait = receiptTimeout.plusSeconds(1);
  }

  /**
   * Returns the time at which the message was accepted.
   *
   * @throws Problem if it was not accepted
   */
  public Instant send(Submission submission, UserId author) {
    Outcome outcome =
        Waits.result(
                intake.take(submission, new Writer(author)), receiptWait, "appending a message")
            .orElseGet(() -> new Outcome.Busy(RETRY));
    return switch (outcome) {
      case Outcome.Accepted(Instant timestamp) -> timestamp;
      case Outcome.Busy(Duration retryAfter) ->
          throw Problem.busy("not known to be kept; repeat with the same client_id", retryAfter);
      case Outcome.RateLimited(Duration retryAfter) -> throw Problem.rateLimited(retryAfter);
      case Outcome.Refused(Reason reason) -> throw problem(reason);
    };
  }

  private static Problem problem(Reason reason) {
    return switch (reason) {
      case NOT_MEMBER -> RoomAccess.absent();
      case TOO_LONG -> Problem.of(Code.TOO_LARGE, reason.text());
      case ARCHIVED, NAMES_TOO_MANY -> Problem.notAllowed(reason.text());
      case EMPTY,
          NOT_TEXT,
          BAD_TYPE,
          RESERVED_TYPE,
          NO_SUCH_MESSAGE,
          NO_SUCH_FILE,
          TOO_MANY_FILES,
          UNSTORABLE ->
          Problem.invalid(reason.text());
    };
  }

  /** The caller as an author, whose membership is read from the store. */
  private final class Writer implements Author {

    private final UserId userId;
    private final Line line = new Line(Runnable::run);
    private long newestSeq;
    private boolean archived;

    Writer(UserId userId) {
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
    public @Nullable Duration waitBeforeNext() {
      return limits.messageBy(userId);
    }

    @Override
    public boolean isMemberOf(RoomId room) {
      List<RoomPosition> place = rooms.positionsOf(userId, List.of(room));
      for (RoomPosition position : place) {
        newestSeq = position.head().seq();
        archived = position.archived();
      }
      return !place.isEmpty();
    }

    @Override
    public boolean isArchived(RoomId room) {
      return archived;
    }

    @Override
    public long newestIn(RoomId room) {
      return newestSeq;
    }

    @Override
    public Line line() {
      return line;
    }
  }
}
