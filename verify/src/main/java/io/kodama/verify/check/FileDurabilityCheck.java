package io.kodama.verify.check;

import io.kodama.verify.check.UploadIndex.TrackedFile;
import io.kodama.verify.history.Event;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Checks that every download returns the uploaded bytes, and that at the end every member can
 * download every file of every message, even one whose sender received no response.
 */
final class FileDurabilityCheck implements GuaranteeCheck {

  private static final int OK = 200;
  private static final int NOT_FOUND = 404;

  private record Reader(int user, int file) {}

  private final ViolationCollector findings = new ViolationCollector("File durability");
  private final UploadIndex files;
  private final MembershipTimeline memberships;

  /** The downloads that must still succeed, each with the log line that shows the file exists. */
  private final Map<Reader, Long> due = new LinkedHashMap<>();

  private final Map<Reader, Long> lastAttempt = new LinkedHashMap<>();

  FileDurabilityCheck(UploadIndex files, MembershipTimeline memberships) {
    this.files = files;
    this.memberships = memberships;
  }

  @Override
  public void accept(Event event, long line) {
    switch (event) {
      case Event.Download download -> {
        TrackedFile file = files.file(download.file());
        if (file != null) {
          onDownload(download, file, line);
        }
      }
      case Event.FinalAttachments finalFiles ->
          finalFiles.files().forEach(file -> due.put(new Reader(finalFiles.user(), file), line));
      default -> {}
    }
  }

  private void onDownload(Event.Download download, TrackedFile file, long line) {
    Reader reader = new Reader(download.user(), download.file());
    if (download.status() == OK) {
      findings.countCase();
      due.remove(reader);
      if (!download.sha256().equals(file.event.sha256())) {
        findings.addViolation(
            "user %d downloaded wrong content for file %d"
                .formatted(download.user(), download.file()),
            file.line,
            line);
      }
    } else if (due.containsKey(reader)) {
      lastAttempt.put(reader, line);
    } else if (download.status() == NOT_FOUND && download.shown()) {
      findings.countCase();
      if (!file.mayBeDeletedAt(download.at()) && remainedMember(download)) {
        findings.addViolation(
            "file %d was not found for user %d, who had seen it in a message"
                .formatted(download.file(), download.user()),
            file.line,
            file.responseLine,
            line);
      }
    }
  }

  private boolean remainedMember(Event.Download download) {
    return memberships.isCertainlyMember(download.room(), download.user())
        && memberships.lastChange(download.room(), download.user()) < download.asked();
  }

  @Override
  public Verdict verdict() {
    due.forEach(
        (reader, finalFiles) ->
            findings.addViolation(
                "user %d cannot download file %d, which is attached to a message"
                    .formatted(reader.user(), reader.file()),
                finalFiles,
                lastAttempt.getOrDefault(reader, 0L)));
    return findings.verdict();
  }
}
