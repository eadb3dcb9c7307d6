package io.kodama.core.intake;

import io.kodama.core.intake.Outcome.Accepted;
import io.kodama.core.intake.Outcome.Busy;
import io.kodama.core.intake.Outcome.Reason;
import io.kodama.core.intake.Outcome.Refused;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Attachment;
import io.kodama.model.Mentions;
import io.kodama.model.MessageKey;
import io.kodama.model.Placement;
import io.kodama.platform.db.StoreUnavailableException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Validates the few messages that require a store query. Each query runs on a virtual thread.
 * Concurrency is limited, and the outcome is busy if too many queries are waiting. Thread-safe.
 *
 * <p>A message is rejected for a reason that needs the store, or that may have arisen after it was
 * first sent, only if it is not a retry: a client that missed the ack retries and is guaranteed to
 * get one. Retries are recognized by the stored message. A retry that arrives while the original is
 * still in the log may therefore be rejected, although the original is stored.
 */
final class Inquiries {

  private static final Logger LOG = LoggerFactory.getLogger(Inquiries.class);
  private static final int AT_ONCE = 8;
  private static final int MAX_WAITING = 1_000;

  /** The store is considered unavailable after this time. */
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private static final Duration RETRY = Duration.ofSeconds(1);

  private final MessageStore messages;
  private final InstantSource clock;
  private final Semaphore places = new Semaphore(MAX_WAITING);
  private final Semaphore turns = new Semaphore(AT_ONCE, true);

  Inquiries(MessageStore messages, InstantSource clock) {
    this.messages = messages;
    this.clock = clock;
  }

  /**
   * Rejects a message that is no longer acceptable, unless it is a retry of a stored message.
   *
   * @param reason the reason for the rejection
   */
  CompletionStage<Outcome> repeated(MessageKey message, Reason reason) {
    return ask(() -> refuseUnlessStored(message, reason), new Busy(RETRY));
  }

  /**
   * Validates a message against the store. An empty result means that it may proceed. It also
   * proceeds if the store is unavailable; the worker then drops the invalid parts.
   *
   * @param newestSeq the newest sequence number known to have reached the author
   */
  CompletionStage<Optional<Outcome>> check(
      MessageKey message, Submission submission, long newestSeq) {
    Supplier<Optional<Outcome>> question =
        () ->
            Optional.ofNullable(reason(message, submission, newestSeq))
                .map(reason -> refuseUnlessStored(message, reason));
    return ask(question, Optional.<Outcome>of(new Busy(RETRY)))
        .completeOnTimeout(Optional.empty(), PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Returns true if the submission needs {@link #check}. */
  static boolean areNeeded(Submission submission, long newestSeq) {
    return !submission.placement().isWithin(newestSeq)
        || !submission.fileIds().isEmpty()
        || Mentions.mayNameAll(submission.content());
  }

  private @Nullable Reason reason(MessageKey message, Submission submission, long newestSeq) {
    try {
      Placement placement = submission.placement();
      if (!placement.isWithin(newestSeq)
          && !placement.isWithin(
              messages
                  .heads(List.of(message.roomId()))
                  .getOrDefault(message.roomId(), RoomHead.START)
                  .seq())) {
        return Reason.NO_SUCH_MESSAGE;
      }
      if (!submission.fileIds().isEmpty()
          && !messages.haveFiles(
              message.roomId(),
              message.userId(),
              submission.fileIds(),
              clock.instant().minus(Attachment.MAX_UNATTACHED_AGE))) {
        return Reason.NO_SUCH_FILE;
      }
      return Mentions.mayNameAll(submission.content())
              && messages.namesTooMany(message.roomId(), message.userId(), submission.content())
          ? Reason.NAMES_TOO_MANY
          : null;
    } catch (StoreUnavailableException e) {
      LOG.atDebug().log("a message is taken unseen: {}", e.toString());
      return null;
    }
  }

  private Outcome refuseUnlessStored(MessageKey message, Reason reason) {
    try {
      return messages.stored(List.of(message)).isEmpty()
          ? new Refused(reason)
          : new Accepted(clock.instant().truncatedTo(ChronoUnit.MILLIS));
    } catch (RuntimeException e) {
      LOG.warn("it is not known whether a message was stored: {}", e.toString());
      return new Busy(RETRY);
    }
  }

  private <T> CompletableFuture<T> ask(Supplier<T> question, T busy) {
    if (!places.tryAcquire()) {
      return CompletableFuture.completedFuture(busy);
    }
    CompletableFuture<T> answer = new CompletableFuture<>();
    Thread.ofVirtual().name("inquiry").start(() -> answer.complete(answer(question, busy)));
    return answer;
  }

  private <T> T answer(Supplier<T> question, T busy) {
    turns.acquireUninterruptibly();
    try {
      return question.get();
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("a message could not be judged");
      return busy;
    } finally {
      turns.release();
      places.release();
    }
  }
}
