package io.kodama.verify.check;

import io.kodama.verify.history.Deed;
import io.kodama.verify.history.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tracks the requested message operations and their responses. */
final class Wishes {

  /** An operation and its response. An operation without a response cannot be checked. */
  static final class Wish {
    final Event.Wish event;
    final long line;
    Event.@Nullable Granted answer;
    long answerLine;

    Wish(Event.Wish event, long line) {
      this.event = event;
      this.line = line;
    }

    boolean done() {
      return answer != null && answer.done();
    }

    /** Returns whether the operation may have been applied, or applied again, at any time. */
    boolean loose() {
      return answer == null || answer.tries() > 1;
    }

    long wording() {
      return Long.parseLong(event.what());
    }
  }

  private final Map<Integer, Wish> byNumber = new HashMap<>();
  private final Map<Long, List<Wish>> byMessage = new HashMap<>();

  void see(Event event, long line) {
    switch (event) {
      case Event.Wish wish -> {
        Wish made = new Wish(wish, line);
        byNumber.put(wish.number(), made);
        byMessage.computeIfAbsent(wish.n(), any -> new ArrayList<>()).add(made);
      }
      case Event.Granted granted -> {
        Wish wish = byNumber.get(granted.number());
        if (wish != null) {
          wish.answer = granted;
          wish.answerLine = line;
        }
      }
      default -> {}
    }
  }

  /** Returns an operation that was already recorded. */
  Wish numbered(int number) {
    return Objects.requireNonNull(byNumber.get(number));
  }

  /** Returns the operations of each message in request order. */
  Map<Long, List<Wish>> byMessage() {
    return byMessage;
  }

  /**
   * Returns the texts that may still be written because the outcome of their operation is unknown.
   */
  Set<Long> openWordings() {
    Set<Long> open = new HashSet<>();
    for (Wish wish : byNumber.values()) {
      boolean hasWording = wish.event.deed() == Deed.SEND || wish.event.deed() == Deed.EDIT;
      if (hasWording && wish.answer == null) {
        open.add(wish.wording());
      }
    }
    return open;
  }
}
