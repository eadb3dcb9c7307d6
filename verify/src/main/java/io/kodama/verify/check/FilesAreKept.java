package io.kodama.verify.check;

import io.kodama.verify.check.SentFiles.SentFile;
import io.kodama.verify.history.Event;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Checks that every download returns the uploaded bytes, and that at the end every member can
 * download every file of every message, even one whose sender received no response.
 */
final class FilesAreKept implements Promise {

  private static final int OK = 200;
  private static final int NOT_FOUND = 404;

  private record Reader(int user, int file) {}

  private final Findings findings = new Findings("Files are kept");
  private final SentFiles files;
  private final Memberships memberships;

  /** The downloads that must still succeed, each with the log line that shows the file exists. */
  private final Map<Reader, Long> due = new LinkedHashMap<>();

  private final Map<Reader, Long> lastTry = new LinkedHashMap<>();

  FilesAreKept(SentFiles files, Memberships memberships) {
    this.files = files;
    this.memberships = memberships;
  }

  @Override
  public void see(Event event, long line) {
    switch (event) {
      case Event.Opened opened -> {
        SentFile file = files.file(opened.file());
        if (file != null) {
          opened(opened, file, line);
        }
      }
      case Event.Stands stands ->
          stands.files().forEach(file -> due.put(new Reader(stands.user(), file), line));
      default -> {}
    }
  }

  private void opened(Event.Opened opened, SentFile file, long line) {
    Reader reader = new Reader(opened.user(), opened.file());
    if (opened.status() == OK) {
      findings.checked();
      due.remove(reader);
      if (!opened.sha256().equals(file.event.sha256())) {
        findings.broken(
            "user %d was given other bytes than file %d has"
                .formatted(opened.user(), opened.file()),
            file.line,
            line);
      }
    } else if (due.containsKey(reader)) {
      lastTry.put(reader, line);
    } else if (opened.status() == NOT_FOUND && opened.shown()) {
      findings.checked();
      if (!file.maybeGone(opened.at()) && staysIn(opened)) {
        findings.broken(
            "file %d was gone for user %d, whom a message had shown it"
                .formatted(opened.file(), opened.user()),
            file.line,
            file.answerLine,
            line);
      }
    }
  }

  private boolean staysIn(Event.Opened opened) {
    return memberships.certainlyIn(opened.room(), opened.user())
        && memberships.lastChange(opened.room(), opened.user()) < opened.asked();
  }

  @Override
  public Verdict verdict() {
    due.forEach(
        (reader, stands) ->
            findings.broken(
                "user %d cannot read file %d, which a message has"
                    .formatted(reader.user(), reader.file()),
                stands,
                lastTry.getOrDefault(reader, 0L)));
    return findings.verdict();
  }
}
