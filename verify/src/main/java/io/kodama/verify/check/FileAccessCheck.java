package io.kodama.verify.check;

import io.kodama.verify.check.MembershipTimeline.Absence;
import io.kodama.verify.check.UploadIndex.TrackedFile;
import io.kodama.verify.history.Event;

/**
 * Checks that a non-member cannot download the files of a room, and that only the uploader can
 * download a file that is not attached to a message. A user counts as a non-member from the
 * response to the removal until the request to add the user again.
 */
final class FileAccessCheck implements GuaranteeCheck {

  private static final int OK = 200;

  private final ViolationCollector findings = new ViolationCollector("File access control");
  private final UploadIndex files;
  private final MembershipTimeline memberships;

  FileAccessCheck(UploadIndex files, MembershipTimeline memberships) {
    this.files = files;
    this.memberships = memberships;
  }

  @Override
  public void accept(Event event, long line) {
    if (!(event instanceof Event.Download download)) {
      return;
    }
    TrackedFile file = files.file(download.file());
    if (file == null) {
      return;
    }
    Absence absence = memberships.absenceAt(download.room(), download.user(), download.asked());
    if (absence != null && absence.contains(download.at())) {
      findings.countCase();
      if (download.status() == OK) {
        findings.addViolation(
            "user %d, who is not a member, downloaded file %d"
                .formatted(download.user(), download.file()),
            file.line,
            absence.line(),
            line);
      }
    } else if (file.messages.isEmpty() && download.user() != file.event.user()) {
      findings.countCase();
      if (download.status() == OK) {
        findings.addViolation(
            "user %d downloaded file %d, which is not attached to a message"
                .formatted(download.user(), download.file()),
            file.line,
            line);
      }
    }
  }

  @Override
  public Verdict verdict() {
    return findings.verdict();
  }
}
