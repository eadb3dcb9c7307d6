package io.kodama.verify.check;

import io.kodama.verify.check.SentFiles.SentFile;
import io.kodama.verify.check.Wishes.Wish;
import io.kodama.verify.history.Deed;
import io.kodama.verify.history.Event;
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
final class MessagesHaveTheirFiles implements Promise {

  private record Reading(Event.Stands event, long line) {}

  private final Findings findings = new Findings("Messages have their files");
  private final SentFiles files;
  private final Wishes wishes;

  /** Final reads by reader, then by message. */
  private final Map<Integer, Map<Long, Reading>> readings = new HashMap<>();

  MessagesHaveTheirFiles(SentFiles files, Wishes wishes) {
    this.files = files;
    this.wishes = wishes;
  }

  @Override
  public void see(Event event, long line) {
    if (event instanceof Event.Stands stands) {
      readings
          .computeIfAbsent(stands.user(), any -> new HashMap<>())
          .put(stands.n(), new Reading(stands, line));
    }
  }

  @Override
  public Verdict verdict() {
    for (List<Wish> all : wishes.byMessage().values()) {
      for (Wish wish : all) {
        if (wish.event.deed() == Deed.SEND_FILES && wish.answer != null) {
          if (wish.done()) {
            boolean maybeDeleted = all.stream().anyMatch(one -> one.event.deed() == Deed.DELETE);
            readings.values().forEach(one -> check(wish, one.get(wish.event.n()), maybeDeleted));
          } else {
            refused(wish);
          }
        }
      }
    }
    return findings.verdict();
  }

  private void refused(Wish wish) {
    findings.checked();
    List<SentFile> named = files.of(wish);
    boolean good =
        named.stream()
            .allMatch(
                file ->
                    file.kept
                        && file.removals.isEmpty()
                        && file.messages.stream()
                            .noneMatch(other -> other != wish && maybe(other)));
    if (good) {
      findings.broken(
          "message %d was refused, though its files had been kept".formatted(wish.event.n()),
          named.getFirst().answerLine,
          wish.line,
          wish.answerLine);
    }
  }

  /**
   * Returns whether another message may have attached the file, including one whose retry was
   * rejected.
   */
  private static boolean maybe(Wish message) {
    return message.done() || message.loose();
  }

  private void check(Wish wish, @Nullable Reading reading, boolean maybeDeleted) {
    findings.checked();
    long n = wish.event.n();
    if (reading == null) {
      findings.broken(
          "message %d was accepted with files and is not there".formatted(n),
          wish.line,
          wish.answerLine);
      return;
    }
    if (reading.event().deleted() && maybeDeleted) {
      return;
    }
    Set<Integer> there = new HashSet<>(reading.event().files());
    for (SentFile file : files.of(wish)) {
      if (!there.remove(file.event.file()) && !file.maybeTakenBack()) {
        findings.broken(
            "message %d lacks its file %d".formatted(n, file.event.file()),
            wish.line,
            wish.answerLine,
            reading.line());
      }
    }
    if (!there.isEmpty()) {
      findings.broken(
          "message %d has files that it was not sent with: %s".formatted(n, there),
          wish.line,
          reading.line());
    }
  }
}
