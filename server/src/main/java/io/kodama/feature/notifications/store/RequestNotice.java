package io.kodama.feature.notifications.store;

import io.kodama.model.Message;
import io.kodama.model.MessageRequest;
import io.kodama.model.MessageRequest.Status;
import io.kodama.model.UserId;
import io.kodama.model.i18n.TextKey;
import java.util.Optional;

/** Why a user is notified of a task, an approval, a confirmation request or a series. */
public enum RequestNotice {
  /** A new message is assigned to the user, who may also be notified of the message itself. */
  SENT,
  /** An existing message was assigned to the user. */
  ASSIGNED,
  DUE,
  REMINDER,
  FINISHED,
  RETURNED,
  /** A repeating message was paused and passed to the user. It refers to a room, not a message. */
  SERIES_PAUSED;

  /**
   * Returns the title for the message's current state, or empty if the notification is obsolete,
   * for example because the user has responded.
   */
  public Optional<TextKey> title(Message message, UserId user) {
    MessageRequest request = message.extras().request();
    if (request == null) {
      return this == REMINDER && message.extras().confirmations() != null
          ? Optional.of(TextKey.REQUEST_REMINDER)
          : Optional.empty();
    }
    boolean isOwed =
        !request.isFinished() && request.assignees().contains(new MessageRequest.Assignee(user));
    boolean isTask = request.kind() == MessageRequest.Kind.TASK;
    return Optional.ofNullable(
        switch (this) {
          case SENT, ASSIGNED ->
              !isOwed ? null : isTask ? TextKey.REQUEST_TASK : TextKey.REQUEST_APPROVAL;
          case DUE ->
              !isOwed ? null : isTask ? TextKey.REQUEST_TASK_DUE : TextKey.REQUEST_APPROVAL_DUE;
          case REMINDER -> isOwed ? TextKey.REQUEST_REMINDER : null;
          case RETURNED -> request.status() == Status.RETURNED ? TextKey.REQUEST_RETURNED : null;
          case SERIES_PAUSED -> null;
          case FINISHED ->
              switch (request.status()) {
                case DONE -> TextKey.REQUEST_DONE;
                case APPROVED -> TextKey.REQUEST_APPROVED;
                case DECLINED -> TextKey.REQUEST_DECLINED;
                case OPEN, RETURNED -> null;
              };
        });
  }
}
