package io.kodama.verify.check;

import io.kodama.verify.check.OperationIndex.TrackedOperation;
import io.kodama.verify.check.UploadIndex.TrackedFile;
import io.kodama.verify.history.Event;
import org.jspecify.annotations.Nullable;

/**
 * Checks that, after a deletion is confirmed, the deleted file or the files of the deleted message
 * cannot be downloaded, and that their bytes are gone at the end of the run.
 */
final class FileDeletionCheck implements GuaranteeCheck {

  private static final int OK = 200;

  private final ViolationCollector findings = new ViolationCollector("File deletion");
  private final UploadIndex files;

  FileDeletionCheck(UploadIndex files) {
    this.files = files;
  }

  @Override
  public void accept(Event event, long line) {
    switch (event) {
      case Event.Download download -> {
        TrackedOperation removal = removal(download.file(), download.asked());
        if (removal != null) {
          findings.countCase();
          if (download.status() == OK) {
            findings.addViolation(
                "user %d downloaded file %d after its deletion"
                    .formatted(download.user(), download.file()),
                removal.line,
                removal.responseLine,
                line);
          }
        }
      }
      case Event.StoredFiles stored ->
          stored.files().forEach(file -> checkStoredFile(file, stored.at(), line));
      default -> {}
    }
  }

  private void checkStoredFile(int number, long at, long line) {
    TrackedOperation removal = removal(number, at);
    if (number == Event.FOREIGN) {
      findings.addViolation("the storage contains data that belongs to no file", line);
    } else if (removal != null) {
      findings.addViolation(
          "the data of file %d is still in storage".formatted(number),
          removal.line,
          removal.responseLine);
    }
  }

  private @Nullable TrackedOperation removal(int number, long before) {
    TrackedFile file = files.file(number);
    return file == null ? null : file.deletionBefore(before);
  }

  @Override
  public Verdict verdict() {
    return findings.verdict();
  }
}
