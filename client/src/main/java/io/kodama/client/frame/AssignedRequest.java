package io.kodama.client.frame;

import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The task or approval that a message asks for. Later servers may add kinds and statuses.
 *
 * @param kind {@code task} or {@code approval}
 * @param status {@code open}, {@code done}, {@code approved}, {@code declined}, or {@code returned}
 *     if an assignee has left and the requester must reassign it
 * @param needsAll whether every assignee must respond
 * @param dueDate the same day in every time zone; null if there is a {@code dueAt}
 */
public record AssignedRequest(
    String kind,
    String status,
    String requesterId,
    List<Assignee> assignees,
    boolean needsAll,
    @Nullable LocalDate dueDate,
    @Nullable Instant dueAt) {

  /** One assignee's part in a request. */
  public record Assignee(String userId, String status, @Nullable Instant respondedAt) {}

  public AssignedRequest {
    assignees = List.copyOf(assignees);
  }

  static AssignedRequest read(FrameFields in) {
    String date = in.textOrNull("due_date");
    try {
      return new AssignedRequest(
          in.text("kind"),
          in.text("status"),
          in.text("requester_id"),
          in.objects("assignees").stream().map(AssignedRequest::readAssignee).toList(),
          in.flag("needs_all"),
          date == null ? null : LocalDate.parse(date),
          in.instantOrNull("due_at"));
    } catch (DateTimeParseException e) {
      throw new FrameException("invalid date in due_date: " + date, e);
    }
  }

  private static Assignee readAssignee(FrameFields in) {
    return new Assignee(in.text("user_id"), in.text("status"), in.instantOrNull("responded_at"));
  }
}
