package io.kodama.verify.check;

import io.kodama.verify.check.SentFiles.SentFile;
import io.kodama.verify.check.Wishes.Wish;
import io.kodama.verify.history.Event;
import org.jspecify.annotations.Nullable;

/**
 * Checks that, after a deletion is confirmed, the deleted file or the files of the deleted message
 * cannot be downloaded, and that their bytes are gone at the end of the run.
 */
final class FilesGoWithTheirMessage implements Promise {

  private static final int OK = 200;

  private final Findings findings = new Findings("Files go with their message");
  private final SentFiles files;

  FilesGoWithTheirMessage(SentFiles files) {
    this.files = files;
  }

  @Override
  public void see(Event event, long line) {
    switch (event) {
      case Event.Opened opened -> {
        Wish removal = removal(opened.file(), opened.asked());
        if (removal != null) {
          findings.checked();
          if (opened.status() == OK) {
            findings.broken(
                "user %d was given file %d after it was gone"
                    .formatted(opened.user(), opened.file()),
                removal.line,
                removal.answerLine,
                line);
          }
        }
      }
      case Event.Lying lying -> lying.files().forEach(file -> lying(file, lying.at(), line));
      default -> {}
    }
  }

  private void lying(int number, long at, long line) {
    Wish removal = removal(number, at);
    if (number == Event.FOREIGN) {
      findings.broken("bytes lie there that belong to no file", line);
    } else if (removal != null) {
      findings.broken(
          "the bytes of file %d still lie there".formatted(number),
          removal.line,
          removal.answerLine);
    }
  }

  private @Nullable Wish removal(int number, long before) {
    SentFile file = files.file(number);
    return file == null ? null : file.goneBefore(before);
  }

  @Override
  public Verdict verdict() {
    return findings.verdict();
  }
}
