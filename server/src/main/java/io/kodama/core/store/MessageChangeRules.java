package io.kodama.core.store;

import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.RejectionReason;
import io.kodama.model.Attachment;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras.StreamState;
import io.kodama.model.MessageText;
import io.kodama.model.Reaction;
import io.kodama.model.UserId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides which changes to a message are allowed and computes its new state. Shared by all stores.
 */
public final class MessageChangeRules {

  /** The maximum number of distinct reactions to a message. */
  public static final int MAX_REACTIONS = 20;

  /** The maximum number of pinned messages in a room. */
  public static final int MAX_PINS = 100;

  /** Only a room admin may mention more users than this at once. */
  public static final int MAX_MENTIONED_USERS = 500;

  private MessageChangeRules() {}

  /** The result of evaluating a change. */
  public sealed interface Verdict {

    /** The new state, which still has the previous {@code rev}. */
    record Changed(Message message) implements Verdict {}

    /** The message is already in the requested state. */
    record Unchanged() implements Verdict {}

    record Conflict() implements Verdict {}

    record Rejected(RejectionReason reason) implements Verdict {}
  }

  /** A user's current vote or confirmation. */
  public record StoredResponse(int choices, VoteOrigin origin) {
    public static final StoredResponse NONE = new StoredResponse(0, VoteOrigin.UNKNOWN);
  }

  /**
   * Evaluates a change.
   *
   * @param mentions the mentions in the new text
   * @param reacted whether the user currently has the reaction that the change refers to
   * @param response the vote or confirmation that the change replaces
   * @param pins the number of pinned messages in the room
   */
  public static Verdict evaluate(
      Message message,
      ChangeRequest request,
      List<Mention> mentions,
      boolean reacted,
      StoredResponse response,
      int pins) {
    List<Mention> allowed = request.mayAddMentions() ? mentions : withoutNew(mentions, message);
    Verdict verdict =
        switch (request.change()) {
          case Change.Edit edit -> edit(message, request, edit, allowed);
          case Change.ReplaceData replace -> replaceData(message, request, replace, allowed);
          case Change.BotUpdate update -> applyBotUpdate(message, request, update, allowed);
          case Change.FinishStream finish -> finishStream(message, request, finish, allowed);
          case Change.Vote vote ->
              MessageExtrasRules.vote(message, request.userId(), vote, response);
          case Change.Confirm confirm ->
              MessageExtrasRules.confirm(message, request.userId(), confirm, response.choices());
          case Change.EraseVoter() -> MessageExtrasRules.eraseVoter(message, request.userId());
          case Change.ClosePoll() -> MessageExtrasRules.closePoll(message, request);
          case Change.SetRequest(var wanted) -> RequestRules.set(message, request, wanted);
          case Change.RemoveRequest() -> RequestRules.remove(message, request);
          case Change.RespondToRequest answer -> RequestRules.respond(message, request, answer);
          case Change.ReturnRequest() -> RequestRules.giveBack(message, request.userId());
          case Change.ShareAsNote() -> NoteRules.share(message, request.userId());
          case Change.SetLinks links -> MessageExtrasRules.setLinks(message, links);
          case Change.SetBlocks(var previous, var blocks) ->
              Objects.equals(previous, message.extras().blocks())
                  ? new Verdict.Changed(message.with(message.extras().withBlocks(blocks)))
                  : new Verdict.Unchanged();
          case Change.RemoveLinks() -> MessageExtrasRules.removeLinks(message, request.userId());
          case Change.UpdateFile(Attachment file) -> updateFile(message, file);
          case Change.Delete() -> delete(message, request);
          case Change.Erase() ->
              NoteRules.isCoedited(message) ? new Verdict.Unchanged() : delete(message, request);
          case Change.React(String reaction, boolean on) when on == reacted ->
              on && message.isDeleted()
                  ? rejected(RejectionReason.DELETED)
                  : new Verdict.Unchanged();
          case Change.React(String reaction, boolean on) ->
              on ? react(message, reaction, request.userId()) : unreact(message, reaction, request);
          case Change.Pin(boolean on) when on -> pin(message, request, pins);
          case Change.Pin _ ->
              message.revision().pinnedAt() == null
                  ? new Verdict.Unchanged()
                  : new Verdict.Changed(message.pinned(null));
        };
    return verdict instanceof Verdict.Changed changed
        ? MessageExtrasRules.protectResponses(message, request.change(), changed)
        : verdict;
  }

  /**
   * Keeps the mentions that the message already has. A thread reply may also name further users.
   */
  private static List<Mention> withoutNew(List<Mention> mentions, Message message) {
    boolean inThread = !message.placement().isShownInRoom();
    return mentions.stream()
        .filter(
            mention ->
                (inThread && mention.userId() != null)
                    || message.mentions().stream()
                        .anyMatch(old -> Objects.equals(old.userId(), mention.userId())))
        .toList();
  }

  private static Verdict updateFile(Message message, Attachment updated) {
    List<Attachment> files =
        message.files().stream()
            .map(file -> file.fileId().equals(updated.fileId()) ? updated : file)
            .toList();
    return files.equals(message.files())
        ? new Verdict.Unchanged()
        : new Verdict.Changed(message.with(files));
  }

  private static Verdict edit(
      Message message, ChangeRequest request, Change.Edit edit, List<Mention> mentions) {
    if (message.extras().note() != null) {
      return NoteRules.edit(message, request, edit, mentions);
    }
    // A tombstone does not show whether it was a note, which other members could edit.
    if (message.isDeleted()) {
      return rejected(RejectionReason.DELETED);
    }
    if (!message.userId().equals(request.userId())) {
      return rejected(RejectionReason.NOT_ALLOWED);
    }
    if (message.extras().call() != null) {
      return rejected(RejectionReason.CALL_SUMMARY);
    }
    String type = message.typeWithText();
    boolean isEmpty = edit.content().isEmpty() || MessageText.isBlank(type, edit.content());
    boolean leavesFiles =
        isEmpty
            && !message.files().isEmpty()
            && message.extras().poll() == null
            && message.extras().forwarded() == null;
    boolean isSame =
        leavesFiles
            ? message.messageType().equals(Message.FILE_TYPE)
            : message.content().equals(edit.content());
    if (isSame) {
      return new Verdict.Unchanged();
    }
    if (edit.rev() != null && edit.rev() != message.revision().rev()) {
      return new Verdict.Conflict();
    }
    if (message.timestamp().isBefore(request.notBefore())) {
      return rejected(RejectionReason.TOO_LATE);
    }
    if (leavesFiles) {
      return new Verdict.Changed(withSource(message.withoutText(request.now()), null, null));
    }
    RejectionReason violation = validateContent(message, edit.content(), false);
    return violation != null
        ? rejected(violation)
        : new Verdict.Changed(
            withSource(message.edited(edit.content(), mentions, request.now()), null, null));
  }

  private static Verdict replaceData(
      Message message, ChangeRequest request, Change.ReplaceData replace, List<Mention> mentions) {
    if (message.isDeleted()) {
      return rejected(RejectionReason.DELETED);
    }
    String content = replace.contentFor(message);
    Verdict text =
        content == null
            ? new Verdict.Unchanged()
            : edit(message, request, new Change.Edit(content, replace.rev()), mentions);
    return switch (text) {
      case Verdict.Changed(Message edited) -> withData(edited, replace.data());
      case Verdict.Unchanged _ when Objects.equals(message.extras().data(), replace.data()) -> text;
      case Verdict.Unchanged _ ->
          replace.rev() == null || replace.rev() == message.revision().rev()
              ? withData(message, replace.data())
              : new Verdict.Conflict();
      case Verdict.Conflict _, Verdict.Rejected _ -> text;
    };
  }

  private static Verdict withData(Message message, @Nullable String data) {
    return new Verdict.Changed(message.with(message.extras().withData(data)));
  }

  /** Returns the reason why the content is invalid for the message, or null if it is valid. */
  static @Nullable RejectionReason validateContent(
      Message message, String content, boolean mayBeLong) {
    String type = message.typeWithText();
    MessageText.Check check =
        mayBeLong ? MessageText.checkLong(content) : MessageText.check(type, content);
    if (check == MessageText.Check.TOO_LONG) {
      return RejectionReason.TOO_LONG;
    }
    return MessageText.isBlank(type, content) ? RejectionReason.BLANK : null;
  }

  /** Applies a bot's update, regardless of the message's age. */
  private static Verdict applyBotUpdate(
      Message message, ChangeRequest request, Change.BotUpdate update, List<Mention> mentions) {
    if (!message.userId().equals(request.userId())) {
      return rejected(RejectionReason.NOT_ALLOWED);
    }
    if (message.isDeleted()) {
      return rejected(RejectionReason.DELETED);
    }
    if (message.extras().note() != null) {
      return rejected(RejectionReason.REV_REQUIRED);
    }
    String content = update.content() == null ? message.content() : update.content();
    if (content.equals(message.content())) {
      Message updated =
          withSource(message.withButtons(update.buttons()), update.source(), update.blocks());
      return updated.equals(message) ? new Verdict.Unchanged() : new Verdict.Changed(updated);
    }
    RejectionReason violation = validateContent(message, content, update.source() != null);
    if (violation != null) {
      return rejected(violation);
    }
    Message edited = message.edited(content, mentions, request.now());
    return new Verdict.Changed(
        withSource(edited.withButtons(update.buttons()), update.source(), update.blocks()));
  }

  private static Verdict finishStream(
      Message message, ChangeRequest request, Change.FinishStream finish, List<Mention> mentions) {
    if (!message.userId().equals(request.userId())) {
      return rejected(RejectionReason.NOT_ALLOWED);
    }
    boolean repairs = message.extras().interrupted() && !finish.interrupted();
    if (!message.extras().streaming() && !repairs) {
      return new Verdict.Unchanged();
    }
    RejectionReason violation = validateContent(message, finish.content(), true);
    if (violation != null) {
      return rejected(violation);
    }
    Message finished =
        message.edited(finish.content(), mentions, request.now()).with(message.revision());
    return new Verdict.Changed(
        withSource(finished.withButtons(finish.buttons()), finish.source(), finish.blocks()));
  }

  /** Ends a message's stream, if it has one, because the change has replaced its text. */
  public static Message withStreamEnded(Message changed, Change change) {
    StreamState stream = changed.extras().stream();
    if (stream == null) {
      return changed;
    }
    long rev = stream instanceof StreamState.Ended ended ? ended.rev() : changed.revision().rev();
    boolean interrupted = change instanceof Change.FinishStream finish && finish.interrupted();
    return changed.with(changed.extras().withStream(new StreamState.Ended(rev, interrupted)));
  }

  private static Message withSource(
      Message rewritten, @Nullable String source, @Nullable String blocks) {
    return rewritten.with(rewritten.extras().withSource(source).withBlocks(blocks));
  }

  private static Verdict delete(Message message, ChangeRequest request) {
    if (!message.userId().equals(request.userId()) && !request.isModerator()) {
      return rejected(RejectionReason.NOT_ALLOWED);
    }
    return message.isDeleted() ? new Verdict.Unchanged() : new Verdict.Changed(message.deleted());
  }

  private static Verdict react(Message message, String reaction, UserId user) {
    if (message.isDeleted()) {
      return rejected(RejectionReason.DELETED);
    }
    List<Reaction> reactions = new ArrayList<>(message.revision().reactions());
    int index = indexOf(reactions, reaction);
    if (index < 0) {
      if (reactions.size() == MAX_REACTIONS) {
        return rejected(RejectionReason.TOO_MANY_REACTIONS);
      }
      reactions.add(new Reaction(reaction, 1, List.of(user)));
    } else {
      Reaction existing = reactions.get(index);
      List<UserId> listedUsers = new ArrayList<>(Reaction.MAX_LISTED_USERS + 1);
      listedUsers.add(user);
      listedUsers.addAll(existing.userIds());
      reactions.set(
          index,
          new Reaction(
              reaction,
              existing.count() + 1,
              List.copyOf(
                  listedUsers.subList(
                      0, Math.min(listedUsers.size(), Reaction.MAX_LISTED_USERS)))));
    }
    return new Verdict.Changed(message.withReactions(List.copyOf(reactions)));
  }

  private static Verdict unreact(Message message, String reaction, ChangeRequest request) {
    List<Reaction> reactions = new ArrayList<>(message.revision().reactions());
    int index = indexOf(reactions, reaction);
    if (index < 0) {
      return new Verdict.Unchanged();
    }
    Reaction existing = reactions.get(index);
    if (existing.count() == 1) {
      reactions.remove(index);
    } else {
      List<UserId> listedUsers =
          existing.userIds().stream().filter(user -> !user.equals(request.userId())).toList();
      reactions.set(index, new Reaction(reaction, existing.count() - 1, listedUsers));
    }
    return new Verdict.Changed(message.withReactions(List.copyOf(reactions)));
  }

  private static int indexOf(List<Reaction> reactions, String reaction) {
    for (int i = 0; i < reactions.size(); i++) {
      if (reactions.get(i).reaction().equals(reaction)) {
        return i;
      }
    }
    return -1;
  }

  private static Verdict pin(Message message, ChangeRequest request, int pins) {
    if (message.isDeleted()) {
      return rejected(RejectionReason.DELETED);
    }
    if (message.revision().pinnedAt() != null) {
      return new Verdict.Unchanged();
    }
    return pins >= MAX_PINS
        ? rejected(RejectionReason.TOO_MANY_PINS)
        : new Verdict.Changed(message.pinned(request.now()));
  }

  private static Verdict rejected(RejectionReason reason) {
    return new Verdict.Rejected(reason);
  }
}
