package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.OperationType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tracks the requested message operations and their responses. */
final class OperationIndex {

  /** An operation and its response. An operation without a response cannot be checked. */
  static final class TrackedOperation {
    final Event.OperationRequest event;
    final long line;
    Event.@Nullable OperationResult response;
    long responseLine;

    TrackedOperation(Event.OperationRequest event, long line) {
      this.event = event;
      this.line = line;
    }

    boolean succeeded() {
      return response != null && response.done();
    }

    /** Returns whether the operation may have been applied, or applied again, at any time. */
    boolean isIndeterminate() {
      return response == null || response.tries() > 1;
    }

    long textId() {
      return Long.parseLong(event.what());
    }
  }

  private final Map<Integer, TrackedOperation> byNumber = new HashMap<>();
  private final Map<Long, List<TrackedOperation>> byMessage = new HashMap<>();

  void accept(Event event, long line) {
    switch (event) {
      case Event.OperationRequest operation -> {
        TrackedOperation tracked = new TrackedOperation(operation, line);
        byNumber.put(operation.number(), tracked);
        byMessage.computeIfAbsent(operation.n(), any -> new ArrayList<>()).add(tracked);
      }
      case Event.OperationResult result -> {
        TrackedOperation operation = byNumber.get(result.number());
        if (operation != null) {
          operation.response = result;
          operation.responseLine = line;
        }
      }
      default -> {}
    }
  }

  /** Returns an operation that was already recorded. */
  TrackedOperation get(int number) {
    return Objects.requireNonNull(byNumber.get(number));
  }

  /** Returns the operations of each message in request order. */
  Map<Long, List<TrackedOperation>> byMessage() {
    return byMessage;
  }

  /**
   * Returns the texts that may still be written because the outcome of their operation is unknown.
   */
  Set<Long> indeterminateTextIds() {
    Set<Long> open = new HashSet<>();
    for (TrackedOperation operation : byNumber.values()) {
      boolean hasText =
          operation.event.deed() == OperationType.SEND
              || operation.event.deed() == OperationType.EDIT;
      if (hasText && operation.response == null) {
        open.add(operation.textId());
      }
    }
    return open;
  }
}
