package io.kodama.verify.check;

import io.kodama.verify.check.Wishes.Wish;
import io.kodama.verify.history.Deed;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.State;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that every reader sees each confirmed change: the latest text of a message, its deletion,
 * and the reader's own reactions.
 */
final class ChangesAreKept implements Promise {

  private record Reading(State state, long line) {}

  private final Findings findings = new Findings("Changes are kept");
  private final Wishes wishes;

  /** Fresh reads by reader, then by message. */
  private final Map<Integer, Map<Long, Reading>> fresh = new HashMap<>();

  ChangesAreKept(Wishes wishes) {
    this.wishes = wishes;
  }

  @Override
  public void see(Event event, long line) {
    if (event instanceof Event.Copied copy && copy.by().equals(Event.FRESH)) {
      fresh
          .computeIfAbsent(copy.user(), any -> new HashMap<>())
          .put(copy.state().n(), new Reading(copy.state(), line));
    }
  }

  @Override
  public Verdict verdict() {
    fresh.forEach(
        (reader, messages) ->
            wishes.byMessage().forEach((n, all) -> check(reader, messages.get(n), n, all)));
    return findings.verdict();
  }

  private void check(int reader, @Nullable Reading reading, long n, List<Wish> all) {
    Wish last = null;
    Wish deleted = null;
    boolean maybeDeleted = false;
    Map<String, Wish> reactions = new HashMap<>();
    for (Wish wish : all) {
      switch (wish.event.deed()) {
        case SEND, EDIT -> last = wish.done() ? wish : last;
        case DELETE -> {
          deleted = wish.done() ? wish : deleted;
          maybeDeleted |= wish.done() || wish.loose();
        }
        case REACT, TAKE_BACK -> {
          if (wish.event.user() == reader) {
            reactions.merge(
                wish.event.what(), wish, (before, now) -> before.loose() ? before : now);
          }
        }
        case PIN, UNPIN, SEND_FILES, TAKE_BACK_FILE -> {}
      }
    }
    if (last == null) {
      return;
    }
    findings.checked();
    if (reading == null) {
      findings.broken(
          "message %d was accepted and is not there".formatted(n), last.line, last.answerLine);
    } else if (deleted != null && reading.state().wording() != State.NONE) {
      broken("message %d was deleted and has a text".formatted(n), deleted, reading);
    } else if (!maybeDeleted && reading.state().wording() != last.wording()) {
      broken("message %d has another text than the last".formatted(n), last, reading);
    } else if (!maybeDeleted) {
      reactions.forEach((what, wish) -> checkReaction(reading, wish));
    }
  }

  private void checkReaction(Reading reading, Wish wish) {
    State state = reading.state();
    boolean on = wish.event.deed() == Deed.REACT;
    if (wish.done() && !wish.loose() && state.own().contains(wish.event.what()) != on) {
      broken(
          "the reaction %s of user %d to message %d is %s"
              .formatted(
                  wish.event.what(), wish.event.user(), state.n(), on ? "missing" : "still there"),
          wish,
          reading);
    }
  }

  private void broken(String sentence, Wish wish, Reading reading) {
    findings.broken(sentence, wish.line, wish.answerLine, reading.line());
  }
}
