package io.kodama.core.intake;

import io.kodama.core.intake.SubmissionValidator.Resolution;
import io.kodama.core.rules.MessageCheck;
import io.kodama.model.MessageKey;
import io.kodama.platform.capacity.Cancellation;
import io.kodama.platform.capacity.SharedByteBudget.Admission;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A message in a {@link SubmissionQueue}. Confined to the queue's executor. */
final class QueuedMessage {

  final MessageKey key;
  final CompletableFuture<SubmissionOutcome> outcome = new CompletableFuture<>();

  /** The position among the author's messages. */
  long ordinal;

  private final int weight;
  private final @Nullable MessageCheck check;
  private final Cancellation cancellation = new Cancellation();
  private final Function<Cancellation, CompletionStage<Resolution>> resolver;
  private final Function<Resolution, CompletionStage<SubmissionOutcome>> finisher;
  private @Nullable CompletionStage<Resolution> resolution;
  private boolean isReserved;

  /**
   * @param weight see {@link MessageSubmission#weight}
   * @param check null if the application's backend does not check the message
   * @param resolver starts the store queries and the check
   * @param finisher appends or rejects the message, after all earlier ones to its room
   */
  QueuedMessage(
      MessageKey key,
      int weight,
      @Nullable MessageCheck check,
      Function<Cancellation, CompletionStage<Resolution>> resolver,
      Function<Resolution, CompletionStage<SubmissionOutcome>> finisher) {
    this.key = key;
    this.weight = weight;
    this.check = check;
    this.resolver = resolver;
    this.finisher = finisher;
  }

  boolean isChecked() {
    return check != null;
  }

  int checkedWeight() {
    return isChecked() ? weight : 0;
  }

  /** Reserves the memory to wait for a check. Returns false if the user's share is used up. */
  boolean tryReserve() {
    if (check == null) {
      return true;
    }
    isReserved = check.waitingMessages().tryReserve(key.userId(), bytes()) == Admission.ADMITTED;
    return isReserved;
  }

  void release() {
    if (check != null && isReserved) {
      check.waitingMessages().release(key.userId(), bytes());
    }
  }

  private long bytes() {
    return weight * 1024L;
  }

  /** Starts the store queries and the check, unless they have started. */
  CompletionStage<Resolution> resolve() {
    if (resolution == null) {
      resolution = resolver.apply(cancellation);
    }
    return resolution;
  }

  CompletionStage<SubmissionOutcome> finish(Resolution resolved) {
    return finisher.apply(resolved);
  }

  /** Ends a running check. Thread-safe. */
  void cancel() {
    cancellation.cancel();
  }

  /** Returns the outcome that makes the author send the message again. */
  SubmissionOutcome retryLater() {
    return isChecked()
        ? new SubmissionOutcome.CheckUnavailable()
        : new SubmissionOutcome.Busy(Intake.RETRY_AFTER);
  }
}
