package io.kodama.core.intake;

import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.Receipt;
import io.kodama.core.intake.Outcome.Accepted;
import io.kodama.core.intake.Outcome.Busy;
import io.kodama.core.intake.Outcome.RateLimited;
import io.kodama.core.intake.Outcome.Reason;
import io.kodama.core.intake.Outcome.Refused;
import io.kodama.core.store.MessageStore;
import io.kodama.model.Attachment;
import io.kodama.model.Draft;
import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.MessageText;
import io.kodama.model.RoomId;
import io.kodama.platform.telemetry.Traces;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts messages from all entry points of this process. Cheap checks run first; the message is
 * then appended to the log, whose receipt determines the outcome. Callable from any thread,
 * including event loops: blocks only if the {@link Author} does.
 */
public final class Intake {

  private static final Logger LOG = LoggerFactory.getLogger(Intake.class);

  /** The retry delay after an unexpected failure of the log. */
  private static final Duration RETRY = Duration.ofSeconds(1);

  private final IngestLog ingest;
  private final Congestion congestion;
  private final InstantSource clock;
  private final Traces traces;
  private final Inquiries inquiries;

  public Intake(
      IngestLog ingest,
      Congestion congestion,
      MessageStore messages,
      InstantSource clock,
      Traces traces) {
    this.inquiries = new Inquiries(messages, clock);
    this.ingest = ingest;
    this.congestion = congestion;
    this.clock = clock;
    this.traces = traces;
  }

  /**
   * Accepts or rejects a message. Messages that one thread submits for one room keep their order.
   * The stage always completes normally: immediately if the message did not reach the log,
   * otherwise on any thread, within the timeouts of the store and the log.
   */
  public CompletionStage<Outcome> take(Submission submission, Author author) {
    Duration wait = author.waitBeforeNext();
    if (wait != null) {
      return CompletableFuture.completedStage(new RateLimited(wait));
    }
    Reason flaw = flaw(submission);
    if (flaw != null) {
      return CompletableFuture.completedStage(new Refused(flaw));
    }
    RoomId room = submission.roomId();
    if (room == null || !author.isMemberOf(room)) {
      return CompletableFuture.completedStage(new Refused(Reason.NOT_MEMBER));
    }
    MessageKey message = new MessageKey(room, author.userId(), submission.clientId());
    Reason outdated = author.isArchived(room) ? Reason.ARCHIVED : outdated(submission);
    if (outdated != null) {
      return inquiries.repeated(message, outdated);
    }
    if (!congestion.admits(message)) {
      return CompletableFuture.completedStage(new Busy(Receipt.Busy.at(1).retryAfter()));
    }
    return append(message, submission, author);
  }

  /**
   * Appends a message. One that needs a store query, and those behind it, go through the author's
   * queue.
   */
  private CompletionStage<Outcome> append(
      MessageKey message, Submission submission, Author author) {
    Line line = author.line();
    long newest = submission.placement().isPlain() ? 0 : author.newestIn(message.roomId());
    boolean mustAsk = Inquiries.areNeeded(submission, newest);
    if (line.isFree() && !mustAsk) {
      return append(message.roomId(), submission, author);
    }
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    Supplier<CompletionStage<Optional<Outcome>>> check =
        mustAsk
            ? () -> inquiries.check(message, submission, newest)
            : () -> CompletableFuture.completedStage(Optional.empty());
    line.add(
        () ->
            check
                .get()
                .thenAcceptAsync(
                    refused ->
                        refused.ifPresentOrElse(
                            outcome::complete,
                            () ->
                                append(message.roomId(), submission, author)
                                    .thenAccept(outcome::complete)),
                    line.thread()));
    return outcome;
  }

  /** Returns the reason to reject a message that was once acceptable, or null. */
  private static @Nullable Reason outdated(Submission submission) {
    String type = submission.messageType();
    if (type != null && MessageText.isReserved(type)) {
      return Reason.RESERVED_TYPE;
    }
    return MessageText.isBlank(type, submission.content()) && !submission.isFilesOnly()
        ? Reason.EMPTY
        : null;
  }

  private static @Nullable Reason flaw(Submission submission) {
    if (submission.messageType() != null && !MessageText.isType(submission.messageType())) {
      return Reason.BAD_TYPE;
    }
    if (submission.fileIds().size() > Attachment.MAX_IN_MESSAGE) {
      return Reason.TOO_MANY_FILES;
    }
    return switch (MessageText.check(submission.messageType(), submission.content())) {
      case OK -> null;
      case EMPTY -> submission.isFilesOnly() ? null : Reason.EMPTY;
      case TOO_LONG -> Reason.TOO_LONG;
      case NOT_TEXT -> Reason.NOT_TEXT;
    };
  }

  private CompletionStage<Outcome> append(RoomId room, Submission submission, Author author) {
    Instant acceptedAt = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    String type = submission.isFilesOnly() ? Message.FILE_TYPE : submission.messageType();
    return ingest
        .append(
            new Draft(
                room,
                author.userId(),
                submission.clientId(),
                type == null ? MessageText.DEFAULT_TYPE : type,
                submission.isFilesOnly() ? "" : submission.content(),
                acceptedAt,
                author.origin(),
                submission.placement(),
                submission.fileIds(),
                submission.buttons()))
        .handle(
            (receipt, failure) -> {
              if (failure != null) {
                LOG.atError().setCause(failure).log("the ingest log failed to answer");
                return new Busy(RETRY);
              }
              return switch (receipt) {
                case Receipt.Durable() -> {
                  traces.acked(submission.clientId(), acceptedAt);
                  yield new Accepted(acceptedAt);
                }
                case Receipt.Busy(Duration retryAfter) -> new Busy(retryAfter);
                case Receipt.Refused(var reason) -> new Refused(Reason.of(reason));
              };
            });
  }
}
