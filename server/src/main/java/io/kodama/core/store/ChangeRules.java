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

/** What may be changed of a message, and what it is then: the same in every store. */
public final class ChangeRules {

  /** Most different reactions to a message. */
  public static final int MAX_REACTIONS = 20;

  /** Most pinned messages of a room. */
  public static final int MAX_PINS = 100;

  /** Whoever names more people at once must be an admin of the room. */
  public static final int MAX_NAMED = 500;

  private ChangeRules() {}

  /** What comes of a change. */
  public sealed interface Verdict {

    /** A new state, which still has the {@code rev} of the one before. */
    record Becomes(Message message) implements Verdict {}

    /** It is so already. */
    record Stays() implements Verdict {}

    record ChangedSince() implements Verdict {}

    record Refused(Refusal refusal) implements Verdict {}
  }

  /**
   * @param mentions whom the text names that it is given
   * @param reacted whether the user's reaction that the change is about stands there now
   * @param pins how many messages the room has pinned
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

  /** Why a message cannot have a text; null when it can. */
  private static @Nullable Refusal flaw(Message message, String content) {
    String type = message.writtenType();
    if (MessageText.check(type, content) == MessageText.Check.TOO_LONG) {
      return Refusal.TOO_LONG;
    }
    return MessageText.isBlank(type, content) ? Refusal.BLANK : null;
  }

  /** However old the message is. */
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
