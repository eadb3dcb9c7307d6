package io.kodama.verify.check;

import io.kodama.verify.check.Wishes.Wish;
import io.kodama.verify.history.Deed;
import io.kodama.verify.history.Event;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tracks the uploaded files and the operations on them and on their messages. */
final class SentFiles {

  /** An uploaded file. */
  static final class SentFile {
    final Event.Upload event;
    final long line;
    boolean kept;
    long answerLine;

    /** The sends that tried to attach the file, usually one. */
    final List<Wish> messages = new ArrayList<>();

    /** The requests to delete the file or its message. */
    final List<Wish> removals = new ArrayList<>();

    SentFile(Event.Upload event, long line) {
      this.event = event;
      this.line = line;
    }

    /** Returns whether the file may be deleted at the given time. */
    boolean maybeGone(long at) {
      return removals.stream().anyMatch(wish -> wish.event.at() <= at);
    }

    /** Returns whether its message may lack the file because the sender requested its deletion. */
    boolean maybeTakenBack() {
      return removals.stream().anyMatch(wish -> wish.event.deed() == Deed.TAKE_BACK_FILE);
    }

    /** Returns a deletion that was confirmed before the given time, or null if there is none. */
    @Nullable Wish goneBefore(long at) {
      return removals.stream()
          .filter(wish -> wish.answer != null && wish.answer.done() && wish.answer.at() < at)
          .findFirst()
          .orElse(null);
    }
  }

  private final Map<Integer, SentFile> files = new HashMap<>();
  private final Map<Long, List<SentFile>> byMessage = new HashMap<>();
  private final Wishes wishes;

  /**
   * @param wishes must process each event before this index does
   */
  SentFiles(Wishes wishes) {
    this.wishes = wishes;
  }

  void see(Event event, long line) {
    switch (event) {
      case Event.Upload upload -> files.put(upload.file(), new SentFile(upload, line));
      case Event.Uploaded uploaded -> {
        SentFile file = files.get(uploaded.file());
        if (file != null) {
          file.kept = uploaded.kept();
          file.answerLine = line;
        }
      }
      case Event.Wish wish -> wished(wishes.numbered(wish.number()));
      default -> {}
    }
  }

  private void wished(Wish wish) {
    switch (wish.event.deed()) {
      case SEND_FILES ->
          of(wish)
              .forEach(
                  file -> {
                    file.messages.add(wish);
                    byMessage.computeIfAbsent(wish.event.n(), any -> new ArrayList<>()).add(file);
                  });
      case TAKE_BACK_FILE -> of(wish).forEach(file -> file.removals.add(wish));
      case DELETE ->
          byMessage
              .getOrDefault(wish.event.n(), List.of())
              .forEach(file -> file.removals.add(wish));
      case SEND, EDIT, REACT, TAKE_BACK, PIN, UNPIN -> {}
    }
  }

  /** Returns the files that an operation refers to. */
  List<SentFile> of(Wish wish) {
    if (wish.event.deed() != Deed.SEND_FILES && wish.event.deed() != Deed.TAKE_BACK_FILE) {
      return List.of();
    }
    List<SentFile> named = new ArrayList<>();
    for (String number : Arrays.asList(wish.event.what().split(" "))) {
      SentFile file = files.get(Integer.parseInt(number));
      if (file != null) {
        named.add(file);
      }
    }
    return named;
  }

  @Nullable SentFile file(int number) {
    return files.get(number);
  }
}
