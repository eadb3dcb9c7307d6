package io.kodama.verify.check;

import io.kodama.verify.check.OperationIndex.TrackedOperation;
import io.kodama.verify.check.UploadIndex.TrackedFile;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.OperationType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a message accepted with files has exactly those files. It may lack a file that its
 * sender deleted, and may be deleted if a user requested that. Also checks that a successfully
 * uploaded file can be attached.
 */
final class AttachmentCheck implements GuaranteeCheck {

  private record Reading(Event.FinalAttachments event, long line) {}

  private final ViolationCollector findings = new ViolationCollector("Attachment integrity");
  private final UploadIndex files;
  private final OperationIndex operations;

  /** Final reads by reader, then by message. */
  private final Map<Integer, Map<Long, Reading>> readings = new HashMap<>();

  AttachmentCheck(UploadIndex files, OperationIndex operations) {
    this.files = files;
    this.operations = operations;
  }

  @Override
  public void accept(Event event, long line) {
    if (event instanceof Event.FinalAttachments finalFiles) {
      readings
          .computeIfAbsent(finalFiles.user(), any -> new HashMap<>())
          .put(finalFiles.n(), new Reading(finalFiles, line));
    }
  }

  @Override
  public Verdict verdict() {
    for (List<TrackedOperation> all : operations.byMessage().values()) {
      for (TrackedOperation operation : all) {
        if (operation.event.deed() == OperationType.SEND_FILES && operation.response != null) {
          if (operation.succeeded()) {
            boolean maybeDeleted =
                all.stream().anyMatch(one -> one.event.deed() == OperationType.DELETE);
            readings
                .values()
                .forEach(one -> check(operation, one.get(operation.event.n()), maybeDeleted));
          } else {
            checkRejected(operation);
          }
        }
      }
    }
    return findings.verdict();
  }

  private void checkRejected(TrackedOperation operation) {
    findings.countCase();
    List<TrackedFile> attached = files.filesOf(operation);
    boolean allAttachable =
        attached.stream()
            .allMatch(
                file ->
                    file.stored
                        && file.removals.isEmpty()
                        && file.messages.stream()
                            .noneMatch(other -> other != operation && mayHaveAttached(other)));
    if (allAttachable) {
      findings.addViolation(
          "message %d was rejected although its files were stored".formatted(operation.event.n()),
          attached.getFirst().responseLine,
          operation.line,
          operation.responseLine);
    }
  }

  /**
   * Returns whether another message may have attached the file, including one whose retry was
   * rejected.
   */
  private static boolean mayHaveAttached(TrackedOperation message) {
    return message.succeeded() || message.isIndeterminate();
  }

  private void check(TrackedOperation operation, @Nullable Reading reading, boolean maybeDeleted) {
    findings.countCase();
    long n = operation.event.n();
    if (reading == null) {
      findings.addViolation(
          "message %d was accepted with files but is missing".formatted(n),
          operation.line,
          operation.responseLine);
      return;
    }
    if (reading.event().deleted() && maybeDeleted) {
      return;
    }
    Set<Integer> actual = new HashSet<>(reading.event().files());
    for (TrackedFile file : files.filesOf(operation)) {
      if (!actual.remove(file.event.file()) && !file.mayBeWithdrawn()) {
        findings.addViolation(
            "message %d is missing its file %d".formatted(n, file.event.file()),
            operation.line,
            operation.responseLine,
            reading.line());
      }
    }
    if (!actual.isEmpty()) {
      findings.addViolation(
          "message %d has files that it was not sent with: %s".formatted(n, actual),
          operation.line,
          reading.line());
    }
  }
}
