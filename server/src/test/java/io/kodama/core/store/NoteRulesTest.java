package io.kodama.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.MessageChangeRules.StoredResponse;
import io.kodama.core.store.MessageChangeRules.Verdict;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.RejectionReason;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageExtras.Note;
import io.kodama.model.MessageId;
import io.kodama.model.MessageText;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class NoteRulesTest {
  private static final UserId AUTHOR = new UserId(1);
  private static final UserId MEMBER = new UserId(2);
  private static final Instant SENT = Instant.parse("2026-05-01T12:00:00Z");
  private static final Instant NOW = SENT.plusSeconds(86_400);
  private static final Message TEXT = message("text");
  private static final Message NOTE = TEXT.with(MessageExtras.NONE.withNote(Note.NEW)).withRev(3);

  private static Message message(String type) {
    return new Message(
        new RoomId(1), 1, new MessageId(1), AUTHOR, new UUID(0, 1), type, "Agenda", SENT);
  }

  /** The edit window has always ended. */
  private static Verdict apply(Message message, UserId user, Change change, boolean mayPost) {
    var request =
        new ChangeRequest(message.roomId(), 1, user, change, false, mayPost, NOW, NOW, null);
    return MessageChangeRules.evaluate(message, request, List.of(), false, StoredResponse.NONE, 0);
  }

  private static Verdict apply(Message message, UserId user, Change change) {
    return apply(message, user, change, true);
  }

  private static Message changed(Verdict verdict) {
    assertThat(verdict).isInstanceOf(Verdict.Changed.class);
    return ((Verdict.Changed) verdict).message();
  }

  private static Verdict rejected(RejectionReason reason) {
    return new Verdict.Rejected(reason);
  }

  @Test
  void shouldLetOnlyTheAuthorShareAMessage() {
    Change share = new Change.ShareAsNote();

    assertThat(changed(apply(TEXT, AUTHOR, share)).extras().note()).isEqualTo(Note.NEW);
    assertThat(apply(NOTE, AUTHOR, share)).isEqualTo(new Verdict.Unchanged());
    assertThat(apply(TEXT, MEMBER, share)).isEqualTo(rejected(RejectionReason.NOT_ALLOWED));
    assertThat(apply(TEXT.deleted(), AUTHOR, share)).isEqualTo(rejected(RejectionReason.DELETED));
  }

  @Test
  void shouldShareOnlyPlainText() {
    MessageExtras none = MessageExtras.NONE;
    var forwarded = new MessageExtras.Forwarded(SENT, "Agenda", List.of(), null, null, null);

    assertThat(
            List.of(
                message("file"),
                message("order"),
                TEXT.with(none.withForwarded(forwarded)),
                TEXT.with(none.withSource("{}")),
                TEXT.with(none.withConfirmations(new MessageExtras.Confirmations(0, null))),
                TEXT.with(none.withStream(new MessageExtras.StreamState.Open())),
                TEXT.with(none.withStream(new MessageExtras.StreamState.Ended(1, true)))))
        .map(message -> apply(message, AUTHOR, new Change.ShareAsNote()))
        .containsOnly(rejected(RejectionReason.OTHER_KIND));
  }

  @Test
  void shouldLetMembersEditAfterTheEditWindow() {
    Message edited = changed(apply(NOTE, MEMBER, new Change.Edit("Minutes", 3L)));

    assertThat(edited.content()).isEqualTo("Minutes");
    assertThat(edited.userId()).isEqualTo(AUTHOR);
    assertThat(edited.writer()).isEqualTo(MEMBER);
    assertThat(edited.revision().editedAt()).isEqualTo(NOW);
  }

  @Test
  void shouldRequireTheCurrentRevisionExceptInARetry() {
    assertThat(apply(NOTE, AUTHOR, new Change.Edit("Minutes", null)))
        .isEqualTo(rejected(RejectionReason.REV_REQUIRED));
    assertThat(apply(NOTE, AUTHOR, new Change.BotUpdate("Minutes", List.of())))
        .isEqualTo(rejected(RejectionReason.REV_REQUIRED));
    assertThat(apply(NOTE, MEMBER, new Change.Edit("Minutes", 2L)))
        .isEqualTo(new Verdict.Conflict());
    assertThat(apply(NOTE, MEMBER, new Change.Edit("Agenda", 2L)))
        .isEqualTo(new Verdict.Unchanged());
  }

  @Test
  void shouldLimitTheContentInBytes() {
    String longest = "x".repeat(MessageText.MAX_OTHER_BYTES);

    assertThat(changed(apply(NOTE, MEMBER, new Change.Edit(longest, 3L))).content())
        .isEqualTo(longest);
    assertThat(apply(NOTE, MEMBER, new Change.Edit(longest.substring(1) + "é", 3L)))
        .isEqualTo(rejected(RejectionReason.NOTE_TOO_LONG));
    assertThat(List.of("", " \n"))
        .map(blank -> apply(NOTE, MEMBER, new Change.Edit(blank, 3L)))
        .containsOnly(rejected(RejectionReason.BLANK));
  }

  @Test
  void shouldLetOnlyTheAuthorEditWhereMembersMayNotPost() {
    Change edit = new Change.Edit("Minutes", 3L);

    assertThat(apply(NOTE, MEMBER, edit, false))
        .isEqualTo(rejected(RejectionReason.NOTE_READ_ONLY));
    assertThat(changed(apply(NOTE, AUTHOR, edit, false)).content()).isEqualTo("Minutes");
  }

  @Test
  void shouldReportTheDeletionToEveryEditor() {
    assertThat(apply(NOTE.deleted(), MEMBER, new Change.Edit("Minutes", 3L)))
        .isEqualTo(rejected(RejectionReason.DELETED));
  }

  @Test
  void shouldEraseANoteOnlyIfNoOtherUserHasEverEditedIt() {
    Message own = changed(apply(NOTE, AUTHOR, new Change.Edit("One", 3L)));
    Message shared = changed(apply(own, MEMBER, new Change.Edit("Two", 3L)));
    Message ownAgain = changed(apply(shared, AUTHOR, new Change.Edit("Three", 3L)));

    assertThat(changed(apply(own, AUTHOR, new Change.Erase())).isDeleted()).isTrue();
    assertThat(apply(ownAgain, AUTHOR, new Change.Erase())).isEqualTo(new Verdict.Unchanged());
    assertThat(changed(apply(ownAgain, AUTHOR, new Change.Delete())).isDeleted()).isTrue();
    assertThat(apply(ownAgain, MEMBER, new Change.Delete()))
        .isEqualTo(rejected(RejectionReason.NOT_ALLOWED));
  }
}
