package io.kodama.core.protocol;

import io.kodama.core.protocol.ClientFrameParser.InvalidFieldException;
import io.kodama.model.MessageRequest;
import io.kodama.model.MessageRequest.Assignee;
import io.kodama.model.MessageRequest.Kind;
import io.kodama.model.Times;
import io.kodama.model.UserId;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A task or an approval, as a client sends it. */
public record RequestInput(
    @Nullable String kind,
    @Nullable List<@Nullable String> assigneeIds,
    @Nullable Boolean needsAll,
    @Nullable String dueDate,
    @Nullable String dueAt) {

  public static final String ASSIGNEE_REQUIREMENT =
      "assignee_ids must be active members of the room, and no bots";

  /**
   * @param prefix precedes the name of a field in an error
   */
  public MessageRequest toRequest(String prefix) throws InvalidFieldException {
    Kind parsed =
        switch (kind) {
          case "task" -> Kind.TASK;
          case "approval" -> Kind.APPROVAL;
          case null, default ->
              throw new InvalidFieldException(prefix + "kind must be task or approval");
        };
    if (parsed == Kind.APPROVAL && Boolean.FALSE.equals(needsAll)) {
      throw new InvalidFieldException(prefix + "needs_all must be true for an approval");
    }
    if (dueDate != null && dueAt != null) {
      throw new InvalidFieldException(prefix + "due_date cannot be combined with due_at");
    }
    return new MessageRequest(
        parsed,
        null,
        assignees(prefix),
        parsed == Kind.APPROVAL || Boolean.TRUE.equals(needsAll),
        dueDate == null
            ? null
            : LocalDate.ofInstant(
                time(dueDate + "T00:00:00Z", prefix + "due_date must be a date such as 2027-01-31"),
                ZoneOffset.UTC),
        dueAt == null ? null : time(dueAt, prefix + "due_at must be an RFC 3339 time"));
  }

  private List<Assignee> assignees(String prefix) throws InvalidFieldException {
    List<@Nullable String> ids = assigneeIds == null ? List.of() : assigneeIds;
    List<UserId> users =
        ids.stream()
            .flatMap(id -> Optional.ofNullable(id).flatMap(UserId::parse).stream())
            .toList();
    if (users.isEmpty()
        || users.size() < ids.size()
        || users.size() > MessageRequest.MAX_ASSIGNEES) {
      throw new InvalidFieldException(
          "%sassignee_ids must have 1 to %d user IDs"
              .formatted(prefix, MessageRequest.MAX_ASSIGNEES));
    }
    return users.stream().distinct().map(Assignee::new).toList();
  }

  private static Instant time(String text, String error) throws InvalidFieldException {
    return Times.parse(text)
        .orElseThrow(() -> new InvalidFieldException(error))
        .truncatedTo(ChronoUnit.MILLIS);
  }
}
