package io.kodama.core.store;

import io.kodama.core.store.MessageChangeRules.Verdict;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.RejectionReason;
import io.kodama.model.Mention;
import io.kodama.model.Message;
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
    boolean isText = MessageText.isText(message.messageType()) && message.extras().source() == null;
    return isText && message.extras().isOrdinary()
        ? new Verdict.Changed(message.with(message.extras().withNote(Note.NEW)))
        : new Verdict.Rejected(RejectionReason.OTHER_KIND);
  }

  /** Every member who may post may edit a note, at any time, but only from its current revision. */
  static Verdict edit(
      Message note, ChangeRequest request, Change.Edit edit, List<Mention> mentions) {
    if (!request.mayAddMentions() && !note.userId().equals(request.userId())) {
      return new Verdict.Rejected(RejectionReason.NOT_ALLOWED);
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
    RejectionReason violation = MessageChangeRules.validateContent(note, edit.content(), true);
    return violation != null
        ? new Verdict.Rejected(violation)
        : new Verdict.Changed(
            note.edited(edit.content(), mentions, request.now())
                .with(note.extras().withNote(new Note(request.userId()))));
  }
}
