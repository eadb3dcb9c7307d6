package io.kodama.core.store;

import io.kodama.core.store.ChangeStore.Change;
import io.kodama.core.store.ChangeStore.Refusal;
import io.kodama.core.store.ChangeStore.Wanted;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.MessageText;
import io.kodama.model.Reaction;
import io.kodama.model.UserId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which changes to a message are allowed and computes its new state. Shared by all stores.
 */
public final class ChangeRules {

  /** The maximum number of distinct reactions to a message. */
  public static final int MAX_REACTIONS = 20;

  /** The maximum number of pinned messages in a room. */
  public static final int MAX_PINS = 100;

  /** Only a room admin may mention more users than this at once. */
  public static final int MAX_NAMED = 500;

  private ChangeRules() {}

  /** The result of evaluating a change. */
  public sealed interface Verdict {

    /** The new state, which still has the previous {@code rev}. */
    record Becomes(Message message) implements Verdict {}

    /** The message is already in the requested state. */
    record Stays() implements Verdict {}

    record ChangedSince() implements Verdict {}

    record Refused(Refusal refusal) implements Verdict {}
  }

  /**
   * Evaluates a change.
   *
   * @param mentions the mentions in the new text
   * @param reacted whether the user currently has the reaction that the change refers to
   * @param pins the number of pinned messages in the room
   */
  public static Verdict judge(
      Message message, Wanted wanted, List<Mention> mentions, boolean reacted, int pins) {
    return switch (wanted.change()) {
      case Change.Edit edit -> edit(message, wanted, edit, mentions);
      case Change.Answer answer -> answer(message, wanted, answer, mentions);
      case Change.Delete() -> delete(message, wanted);
      case Change.React(String reaction, boolean on) when on == reacted ->
          on && message.isDeleted() ? refused(Refusal.DELETED) : new Verdict.Stays();
      case Change.React(String reaction, boolean on) ->
          on ? react(message, reaction, wanted.userId()) : unreact(message, reaction, wanted);
      case Change.Pin(boolean on) when on -> pin(message, wanted, pins);
      case Change.Pin _ ->
          message.revision().pinnedAt() == null
              ? new Verdict.Stays()
              : new Verdict.Becomes(message.pinned(null));
    };
  }

  private static Verdict edit(
      Message message, Wanted wanted, Change.Edit edit, List<Mention> mentions) {
    if (!message.userId().equals(wanted.userId())) {
      return refused(Refusal.NOT_ALLOWED);
    }
    if (message.isDeleted()) {
      return refused(Refusal.DELETED);
    }
    String type = message.writtenType();
    boolean isEmpty = edit.content().isEmpty() || MessageText.isBlank(type, edit.content());
    boolean leavesFiles = isEmpty && !message.files().isEmpty();
    boolean isSame =
        leavesFiles
            ? message.messageType().equals(Message.FILE_TYPE)
            : message.content().equals(edit.content());
    if (isSame) {
      return new Verdict.Stays();
    }
    if (edit.rev() != null && edit.rev() != message.revision().rev()) {
      return new Verdict.ChangedSince();
    }
    if (message.timestamp().isBefore(wanted.notBefore())) {
      return refused(Refusal.TOO_LATE);
    }
    if (leavesFiles) {
      return new Verdict.Becomes(message.withoutText(wanted.now()));
    }
    Refusal flaw = flaw(message, edit.content());
    return flaw != null
        ? refused(flaw)
        : new Verdict.Becomes(message.edited(edit.content(), mentions, wanted.now()));
  }

  /** Returns the reason why the content is invalid for the message, or null if it is valid. */
  private static @Nullable Refusal flaw(Message message, String content) {
    String type = message.writtenType();
    if (MessageText.check(type, content) == MessageText.Check.TOO_LONG) {
      return Refusal.TOO_LONG;
    }
    return MessageText.isBlank(type, content) ? Refusal.BLANK : null;
  }

  /** Applies a bot's update, regardless of the message's age. */
  private static Verdict answer(
      Message message, Wanted wanted, Change.Answer answer, List<Mention> mentions) {
    if (!message.userId().equals(wanted.userId())) {
      return refused(Refusal.NOT_ALLOWED);
    }
    if (message.isDeleted()) {
      return refused(Refusal.DELETED);
    }
    String content = answer.content() == null ? message.content() : answer.content();
    if (content.equals(message.content())) {
      return answer.buttons().equals(message.buttons())
          ? new Verdict.Stays()
          : new Verdict.Becomes(message.withButtons(answer.buttons()));
    }
    Refusal flaw = flaw(message, content);
    if (flaw != null) {
      return refused(flaw);
    }
    Message said = message.edited(content, mentions, wanted.now());
    return new Verdict.Becomes(said.withButtons(answer.buttons()));
  }

  private static Verdict delete(Message message, Wanted wanted) {
    if (!message.userId().equals(wanted.userId()) && !wanted.moderates()) {
      return refused(Refusal.NOT_ALLOWED);
    }
    return message.isDeleted() ? new Verdict.Stays() : new Verdict.Becomes(message.deleted());
  }

  private static Verdict react(Message message, String reaction, UserId user) {
    if (message.isDeleted()) {
      return refused(Refusal.DELETED);
    }
    List<Reaction> reactions = new ArrayList<>(message.revision().reactions());
    int place = place(reactions, reaction);
    if (place < 0) {
      if (reactions.size() == MAX_REACTIONS) {
        return refused(Refusal.TOO_MANY_REACTIONS);
      }
      reactions.add(new Reaction(reaction, 1, List.of(user)));
    } else {
      Reaction known = reactions.get(place);
      List<UserId> named = new ArrayList<>(Reaction.NAMED + 1);
      named.add(user);
      named.addAll(known.userIds());
      reactions.set(
          place,
          new Reaction(
              reaction,
              known.count() + 1,
              List.copyOf(named.subList(0, Math.min(named.size(), Reaction.NAMED)))));
    }
    return new Verdict.Becomes(message.withReactions(List.copyOf(reactions)));
  }

  private static Verdict unreact(Message message, String reaction, Wanted wanted) {
    List<Reaction> reactions = new ArrayList<>(message.revision().reactions());
    int place = place(reactions, reaction);
    if (place < 0) {
      return new Verdict.Stays();
    }
    Reaction known = reactions.get(place);
    if (known.count() == 1) {
      reactions.remove(place);
    } else {
      List<UserId> named =
          known.userIds().stream().filter(user -> !user.equals(wanted.userId())).toList();
      reactions.set(place, new Reaction(reaction, known.count() - 1, named));
    }
    return new Verdict.Becomes(message.withReactions(List.copyOf(reactions)));
  }

  private static int place(List<Reaction> reactions, String reaction) {
    for (int i = 0; i < reactions.size(); i++) {
      if (reactions.get(i).reaction().equals(reaction)) {
        return i;
      }
    }
    return -1;
  }

  private static Verdict pin(Message message, Wanted wanted, int pins) {
    if (message.isDeleted()) {
      return refused(Refusal.DELETED);
    }
    if (message.revision().pinnedAt() != null) {
      return new Verdict.Stays();
    }
    return pins >= MAX_PINS
        ? refused(Refusal.TOO_MANY_PINS)
        : new Verdict.Becomes(message.pinned(wanted.now()));
  }

  private static Verdict refused(Refusal refusal) {
    return new Verdict.Refused(refusal);
  }
}
