package io.kodama.verify.check;

import io.kodama.verify.check.OperationIndex.TrackedOperation;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.OperationType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tracks the uploaded files and the operations on them and on their messages. */
final class UploadIndex {

  /** An uploaded file. */
  static final class TrackedFile {
    final Event.Upload event;
    final long line;
    boolean stored;
    long responseLine;

    /** The sends that tried to attach the file, usually one. */
    final List<TrackedOperation> messages = new ArrayList<>();

    /** The requests to delete the file or its message. */
    final List<TrackedOperation> removals = new ArrayList<>();

    TrackedFile(Event.Upload event, long line) {
      this.event = event;
      this.line = line;
    }

    /** Returns whether the file may be deleted at the given time. */
    boolean mayBeDeletedAt(long at) {
      return removals.stream().anyMatch(operation -> operation.event.at() <= at);
    }

    /** Returns whether its message may lack the file because the sender requested its deletion. */
    boolean mayBeWithdrawn() {
      return removals.stream()
          .anyMatch(operation -> operation.event.deed() == OperationType.TAKE_BACK_FILE);
    }

    /** Returns a deletion that was confirmed before the given time, or null if there is none. */
    @Nullable TrackedOperation deletionBefore(long at) {
      return removals.stream()
          .filter(
              operation ->
                  operation.response != null
                      && operation.response.done()
                      && operation.response.at() < at)
          .findFirst()
          .orElse(null);
    }
  }

  private final Map<Integer, TrackedFile> files = new HashMap<>();
  private final Map<Long, List<TrackedFile>> byMessage = new HashMap<>();
  private final OperationIndex operations;

  /**
   * @param operations must process each event before this index does
   */
  UploadIndex(OperationIndex operations) {
    this.operations = operations;
  }

  void accept(Event event, long line) {
    switch (event) {
      case Event.Upload upload -> files.put(upload.file(), new TrackedFile(upload, line));
      case Event.Uploaded uploaded -> {
        TrackedFile file = files.get(uploaded.file());
        if (file != null) {
          file.stored = uploaded.kept();
          file.responseLine = line;
        }
      }
      case Event.OperationRequest operation -> onOperation(operations.get(operation.number()));
      default -> {}
    }
  }

  private void onOperation(TrackedOperation operation) {
    switch (operation.event.deed()) {
      case SEND_FILES ->
          filesOf(operation)
              .forEach(
                  file -> {
                    file.messages.add(operation);
                    byMessage
                        .computeIfAbsent(operation.event.n(), any -> new ArrayList<>())
                        .add(file);
                  });
      case TAKE_BACK_FILE -> filesOf(operation).forEach(file -> file.removals.add(operation));
      case DELETE ->
          byMessage
              .getOrDefault(operation.event.n(), List.of())
              .forEach(file -> file.removals.add(operation));
      case SEND, EDIT, REACT, TAKE_BACK, PIN, UNPIN -> {}
    }
  }

  /** Returns the files that an operation refers to. */
  List<TrackedFile> filesOf(TrackedOperation operation) {
    if (operation.event.deed() != OperationType.SEND_FILES
        && operation.event.deed() != OperationType.TAKE_BACK_FILE) {
      return List.of();
    }
    List<TrackedFile> referenced = new ArrayList<>();
    for (String number : Arrays.asList(operation.event.what().split(" "))) {
      TrackedFile file = files.get(Integer.parseInt(number));
      if (file != null) {
        referenced.add(file);
      }
    }
    return referenced;
  }

  @Nullable TrackedFile file(int number) {
    return files.get(number);
  }
}
