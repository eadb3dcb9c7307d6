package io.kodama.core.api;

import io.kodama.core.intake.MessageSubmission;
import io.kodama.core.intake.SubmissionOutcome.Reason;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rules.CheckRequest;
import io.kodama.core.rules.CheckedContent;
import io.kodama.core.rules.CheckedText;
import io.kodama.core.rules.MessageCheck;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.rules.SendingRules;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.model.Message;
import io.kodama.model.ReactionText;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.http.ErrorReason;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Applies the rules of an application's backend to changes and scheduled messages, which the intake
 * does not check. It runs no query unless such a rule is configured. Thread-safe and blocking.
 */
public record BackendMessageGuard(SendingRules rules, MessageStore messages) {

  /** Throws if a caller other than the backend or a moderator may not make the change. */
  void require(Membership member, long seq, Change change) {
    MessageCheck check = member.room().managed() ? rules.checkFor(member.room().roomId()) : null;
    if (check != null
        && change instanceof Change.React(String reaction, boolean on)
        && on
        && ReactionText.emoji(reaction).isEmpty()) {
      requireApproval(
          check,
          new CheckedText(
              member.room().roomId(), member.userId(), seq, new RoomAction.React(reaction)));
    }
    if ((check == null && rules.backendTypes().isEmpty()) || !replacesContent(change)) {
      return;
    }
    // A message that is committed after this read must not be changed without the check.
    Message message =
        messages
            .find(member.room().roomId(), seq)
            .orElseThrow(() -> ApiException.notFound("message"));
    if (rules.isBackendType(message.messageType())) {
      throw MessageSubmitter.toProblem(Reason.BACKEND_TYPE);
    }
    // The store rejects the edit of another user's message, unless it is a note.
    boolean mayEdit = message.userId().equals(member.userId()) || message.extras().note() != null;
    CheckedContent edit = mayEdit ? toEdit(message, member.userId(), change) : null;
    if (check != null && edit != null) {
      requireApproval(check, edit);
    }
  }

  /** Throws unless the backend approves a message that is to be scheduled. */
  public void requireApproval(MessageSubmission submission, UserId sender) {
    RoomId room = Objects.requireNonNull(submission.roomId());
    MessageCheck check = rules.checkFor(room);
    if (check == null) {
      return;
    }
    // A former member can still edit a scheduled message, and may return before it is due.
    boolean isMember = rules.loadSender(room, sender).isPresent();
    if (!isMember && rules.isManaged(room)) {
      throw RoomAccess.notFound();
    }
    if (isMember) {
      requireApproval(check, submission.toCheckedContent(sender, submission.options().toExtras()));
    }
  }

  static void requireApproval(MessageCheck check, CheckRequest content) {
    switch (check.check(content).join()) {
      case MessageCheck.Allowed() -> {}
      case MessageCheck.Denied(String reason) -> throw rejected(reason);
      case MessageCheck.Unavailable() -> throw unavailable();
    }
  }

  /** Returns null if the change adds no text, such as the retry of an edit that was applied. */
  private static @Nullable CheckedContent toEdit(Message message, UserId editor, Change change) {
    return switch (change) {
      case Change.Edit edit when !edit.content().equals(message.content()) ->
          CheckedContent.ofEdit(message, editor, edit.content(), List.of(), null);
      case Change.BotUpdate update ->
          CheckedContent.ofEdit(
              message,
              editor,
              Objects.requireNonNullElse(update.content(), message.content()),
              update.buttons(),
              update.source());
      case Change.FinishStream finish when !finish.interrupted() ->
          CheckedContent.ofEdit(
              message, editor, finish.content(), finish.buttons(), finish.source());
      default -> null;
    };
  }

  static ApiException rejected(String reason) {
    return ApiException.notAllowed(reason).withReason(ErrorReason.CHECK_REJECTED);
  }

  static ApiException unavailable() {
    return ApiException.busy(MessageCheck.Unavailable.TEXT, MessageCheck.Unavailable.RETRY_AFTER)
        .withReason(ErrorReason.CHECK_UNAVAILABLE);
  }

  private static boolean replacesContent(Change change) {
    return change instanceof Change.Edit
        || change instanceof Change.BotUpdate
        || change instanceof Change.FinishStream
        || change instanceof Change.Delete;
  }
}
