package io.kodama.verify.check;

import io.kodama.verify.check.Memberships.Outside;
import io.kodama.verify.check.SentFiles.SentFile;
import io.kodama.verify.history.Event;

/**
 * Checks that a non-member cannot download the files of a room, and that only the uploader can
 * download a file that is not attached to a message. A user counts as a non-member from the
 * response to the removal until the request to add the user again.
 */
final class FilesStayInTheirRoom implements Promise {

  private static final int OK = 200;

  private final Findings findings = new Findings("Files stay in their room");
  private final SentFiles files;
  private final Memberships memberships;

  FilesStayInTheirRoom(SentFiles files, Memberships memberships) {
    this.files = files;
    this.memberships = memberships;
  }

  @Override
  public void see(Event event, long line) {
    if (!(event instanceof Event.Opened opened)) {
      return;
    }
    SentFile file = files.file(opened.file());
    if (file == null) {
      return;
    }
    Outside out = memberships.outside(opened.room(), opened.user(), opened.asked());
    if (out != null && out.holds(opened.at())) {
      findings.checked();
      if (opened.status() == OK) {
        findings.broken(
            "user %d, who is no member, was given file %d".formatted(opened.user(), opened.file()),
            file.line,
            out.line(),
            line);
      }
    } else if (file.messages.isEmpty() && opened.user() != file.event.user()) {
      findings.checked();
      if (opened.status() == OK) {
        findings.broken(
            "user %d was given file %d, which no message has"
                .formatted(opened.user(), opened.file()),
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
