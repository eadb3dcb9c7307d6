package io.kodama.core.store;

import io.kodama.core.store.MessageChangeRules.Verdict;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.RejectionReason;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageExtras.Note;
import io.kodama.model.MessageText;
import io.kodama.model.UserId;
import java.util.List;

/** The part of {@link MessageChangeRules} for shared notes. */
final class NoteRules {
  private NoteRules() {}

  /** Turns a user's own text message into a note. This cannot be undone. */
  static Verdict share(Message message, UserId user) {
    if (message.isDeleted()) {
      return new Verdict.Rejected(RejectionReason.DELETED);
    }
    if (!message.userId().equals(user)) {
      return new Verdict.Rejected(RejectionReason.NOT_ALLOWED);
    }
    if (message.extras().note() != null) {
      return new Verdict.Unchanged();
    }
    return isOwnPlainText(message)
        ? new Verdict.Changed(message.with(message.extras().withNote(Note.NEW)))
        : new Verdict.Rejected(RejectionReason.OTHER_KIND);
  }

  /**
   * An edit would change the meaning of buttons and of a forward, and a bot can still replace the
   * text of an interrupted stream.
   */
  private static boolean isOwnPlainText(Message message) {
    MessageExtras extras = message.extras();
    return MessageText.isText(message.messageType())
        && message.buttons().isEmpty()
        && extras.isOrdinary()
        && extras.source() == null
        && extras.forwarded() == null
        && !extras.interrupted();
  }

  /** Every member who may post may edit a note, at any time, but only from its current revision. */
  static Verdict edit(
      Message note, ChangeRequest request, Change.Edit edit, List<Mention> mentions) {
    boolean isAuthor = note.userId().equals(request.userId());
    if (!request.mayAddMentions() && !isAuthor) {
      return new Verdict.Rejected(RejectionReason.NOTE_READ_ONLY);
    }
    if (note.content().equals(edit.content())) {
      return new Verdict.Unchanged();
    }
    if (edit.rev() == null) {
      return new Verdict.Rejected(RejectionReason.REV_REQUIRED);
    }
    if (edit.rev() != note.revision().rev()) {
      return new Verdict.Conflict();
    }
    if (MessageText.checkLong(edit.content()) == MessageText.Check.TOO_LONG) {
      return new Verdict.Rejected(RejectionReason.NOTE_TOO_LONG);
    }
    if (MessageText.isBlank(note.messageType(), edit.content())) {
      return new Verdict.Rejected(RejectionReason.BLANK);
    }
    Note state = new Note(request.userId(), !isAuthor || isCoedited(note));
    return new Verdict.Changed(
        note.edited(edit.content(), mentions, request.now()).with(note.extras().withNote(state)));
  }

  static boolean isCoedited(Message message) {
    Note note = message.extras().note();
    return note != null && note.coedited();
  }
}
