package io.kodama.core.store;

import io.kodama.core.store.MessageChangeRules.Verdict;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.RejectionReason;
import io.kodama.model.Message;
import io.kodama.model.MessageRequest;
import io.kodama.model.MessageRequest.Assignee;
import io.kodama.model.MessageRequest.Kind;
import io.kodama.model.MessageRequest.Status;
import io.kodama.model.UserId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The part of {@link MessageChangeRules} for tasks and approvals. */
final class RequestRules {
  private RequestRules() {}

  /** Creates a request or reassigns it. An assignee who stays keeps the response. */
  static Verdict set(Message message, ChangeRequest change, MessageRequest wanted) {
    MessageRequest current = message.extras().request();
    boolean isAuthor = message.userId().equals(change.userId());
    if (message.isDeleted()) {
      return new Verdict.Rejected(RejectionReason.DELETED);
    }
    if (current == null ? !message.extras().isOrdinary() : current.kind() != wanted.kind()) {
      return new Verdict.Rejected(RejectionReason.OTHER_KIND);
    }
    if (current == null) {
      return wanted.kind() == Kind.APPROVAL && !isAuthor
          ? new Verdict.Rejected(RejectionReason.NOT_REQUESTER)
          : change(message, wanted.with(isAuthor ? null : change.userId(), wanted.assignees()));
    }
    List<Assignee> assignees =
        wanted.assignees().stream()
            .map(
                one ->
                    current
                        .assignee(one.userId())
                        .filter(old -> old.status().isResponse())
                        .orElse(one))
            .toList();
    MessageRequest next = wanted.with(current.requester(), assignees);
    if (current.kind() == Kind.APPROVAL && !next.equals(current)) {
      if (!isAuthor) {
        return new Verdict.Rejected(RejectionReason.NOT_REQUESTER);
      }
      if (current.hasDecisions() && !replacesOnlyReturned(current, next)) {
        return new Verdict.Rejected(RejectionReason.DECIDED);
      }
    }
    return change(message, next);
  }

  /** Adds no further approver. Dropping one must never complete an approval. */
  private static boolean replacesOnlyReturned(MessageRequest current, MessageRequest next) {
    return !current.isFinished()
        && !next.isFinished()
        && next.assignees().size() <= current.assignees().size()
        && current.assignees().stream()
            .allMatch(one -> one.status() == Status.RETURNED || next.assignees().contains(one));
  }

  static Verdict remove(Message message, ChangeRequest change) {
    MessageRequest current = message.extras().request();
    UserId user = change.userId();
    if (current == null) {
      return new Verdict.Unchanged();
    }
    if (!user.equals(current.requester())
        && !user.equals(message.userId())
        && !change.isModerator()) {
      return new Verdict.Rejected(RejectionReason.NOT_REQUESTER);
    }
    return current.kind() == Kind.APPROVAL && current.isFinished()
        ? new Verdict.Rejected(RejectionReason.DECIDED)
        : change(message, null);
  }

  /** A task can be opened again, but a decision is final. */
  static Verdict respond(Message message, ChangeRequest change, Change.RespondToRequest response) {
    MessageRequest current = message.extras().request();
    Assignee assignee = current == null ? null : current.assignee(change.userId()).orElse(null);
    Status status = response.status();
    if (current == null || assignee == null) {
      return new Verdict.Rejected(
          message.isDeleted() ? RejectionReason.DELETED : RejectionReason.NOT_ASSIGNEE);
    }
    boolean isApproval = current.kind() == Kind.APPROVAL;
    if (status == Status.RETURNED || isApproval != status.isDecision()) {
      return new Verdict.Rejected(RejectionReason.BAD_RESPONSE);
    }
    if (assignee.status() == status) {
      return new Verdict.Unchanged();
    }
    if (isApproval && (current.isFinished() || assignee.status().isResponse())) {
      return new Verdict.Rejected(RejectionReason.DECIDED);
    }
    if (isApproval && !message.content().equals(response.seenContent())) {
      return new Verdict.Rejected(RejectionReason.TEXT_CHANGED);
    }
    return change(
        message,
        current.with(
            new Assignee(change.userId(), status, status.isResponse() ? change.now() : null)));
  }

  static Verdict giveBack(Message message, UserId user) {
    MessageRequest current = message.extras().request();
    return current == null
            || current.isFinished()
            || !current.assignees().contains(new Assignee(user))
        ? new Verdict.Unchanged()
        : change(message, current.with(new Assignee(user, Status.RETURNED, null)));
  }

  private static Verdict change(Message message, @Nullable MessageRequest request) {
    return MessageExtrasRules.change(message, message.extras().withRequest(request));
  }
}
