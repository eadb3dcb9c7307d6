package io.kodama.verify.check;

import io.kodama.verify.check.OperationIndex.TrackedOperation;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.MessageState;
import io.kodama.verify.history.OperationType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that every reader sees each confirmed change: the latest text of a message, its deletion,
 * and the reader's own reactions.
 */
final class ChangeDurabilityCheck implements GuaranteeCheck {

  private record Reading(MessageState state, long line) {}

  private final ViolationCollector findings = new ViolationCollector("Change durability");
  private final OperationIndex operations;

  /** Fresh reads by reader, then by message. */
  private final Map<Integer, Map<Long, Reading>> fresh = new HashMap<>();

  ChangeDurabilityCheck(OperationIndex operations) {
    this.operations = operations;
  }

  @Override
  public void accept(Event event, long line) {
    if (event instanceof Event.FinalState copy && copy.by().equals(Event.FRESH)) {
      fresh
          .computeIfAbsent(copy.user(), any -> new HashMap<>())
          .put(copy.state().n(), new Reading(copy.state(), line));
    }
  }

  @Override
  public Verdict verdict() {
    fresh.forEach(
        (reader, messages) ->
            operations.byMessage().forEach((n, all) -> check(reader, messages.get(n), n, all)));
    return findings.verdict();
  }

  private void check(int reader, @Nullable Reading reading, long n, List<TrackedOperation> all) {
    TrackedOperation last = null;
    TrackedOperation deleted = null;
    boolean maybeDeleted = false;
    Map<String, TrackedOperation> reactions = new HashMap<>();
    for (TrackedOperation operation : all) {
      switch (operation.event.deed()) {
        case SEND, EDIT -> last = operation.succeeded() ? operation : last;
        case DELETE -> {
          deleted = operation.succeeded() ? operation : deleted;
          maybeDeleted |= operation.succeeded() || operation.isIndeterminate();
        }
        case REACT, TAKE_BACK -> {
          if (operation.event.user() == reader) {
            reactions.merge(
                operation.event.what(),
                operation,
                (before, now) -> before.isIndeterminate() ? before : now);
          }
        }
        case PIN, UNPIN, SEND_FILES, TAKE_BACK_FILE -> {}
      }
    }
    if (last == null) {
      return;
    }
    findings.countCase();
    if (reading == null) {
      findings.addViolation(
          "message %d was accepted but is missing".formatted(n), last.line, last.responseLine);
    } else if (deleted != null && reading.state().wording() != MessageState.NONE) {
      reportViolation(
          "message %d was deleted but still has content".formatted(n), deleted, reading);
    } else if (!maybeDeleted && reading.state().wording() != last.textId()) {
      reportViolation("message %d does not have its latest content".formatted(n), last, reading);
    } else if (!maybeDeleted) {
      reactions.forEach((what, operation) -> checkReaction(reading, operation));
    }
  }

  private void checkReaction(Reading reading, TrackedOperation operation) {
    MessageState state = reading.state();
    boolean on = operation.event.deed() == OperationType.REACT;
    if (operation.succeeded()
        && !operation.isIndeterminate()
        && state.own().contains(operation.event.what()) != on) {
      reportViolation(
          "the reaction %s of user %d to message %d is %s"
              .formatted(
                  operation.event.what(),
                  operation.event.user(),
                  state.n(),
                  on ? "missing" : "still present"),
          operation,
          reading);
    }
  }

  private void reportViolation(String description, TrackedOperation operation, Reading reading) {
    findings.addViolation(description, operation.line, operation.responseLine, reading.line());
  }
}
