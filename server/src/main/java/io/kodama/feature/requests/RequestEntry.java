package io.kodama.feature.requests;

import io.kodama.model.Message;
import io.kodama.model.MessageRequest;
import io.kodama.model.MessageRequest.Status;
import io.kodama.model.UserId;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a row of {@code request_entries} that follows from its message.
 *
 * @param isAllDay whether {@code dueAt} stands for its date in UTC
 */
record RequestEntry(UserId userId, State state, @Nullable Instant dueAt, boolean isAllDay) {

  enum State {
    /** An assignee's open part. The other states describe a whole request. */
    OWED,
    AWAITED,
    RETURNED,
    FINISHED,
    /** A confirmation request. The members who owe it are found when they read their lists. */
    ANNOUNCED
  }

  static List<RequestEntry> of(@Nullable Message message) {
    if (message == null || message.isDeleted()) {
      return List.of();
    }
    MessageRequest request = message.extras().request();
    if (request == null) {
      return message.extras().confirmations() == null
          ? List.of()
          : List.of(new RequestEntry(message.userId(), State.ANNOUNCED, null, false));
    }
    UserId requester = request.requesterOf(message);
    if (request.isFinished()) {
      return List.of(of(requester, State.FINISHED, request));
    }
    State state = request.status() == Status.RETURNED ? State.RETURNED : State.AWAITED;
    return Stream.concat(
            Stream.of(of(requester, state, request)),
            request.assignees().stream()
                .filter(assignee -> assignee.status() == Status.OPEN)
                .map(assignee -> of(assignee.userId(), State.OWED, request)))
        .toList();
  }

  private static RequestEntry of(UserId user, State state, MessageRequest request) {
    return request.dueDate() == null
        ? new RequestEntry(user, state, request.dueAt(), false)
        : new RequestEntry(
            user, state, request.dueDate().atStartOfDay(ZoneOffset.UTC).toInstant(), true);
  }

  long assigneeId() {
    return state == State.OWED ? userId.value() : 0;
  }
}
