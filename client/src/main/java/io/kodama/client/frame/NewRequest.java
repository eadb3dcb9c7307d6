package io.kodama.client.frame;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A task or an approval to send with {@link NewPost#withRequest}.
 *
 * @param kind {@code task} or {@code approval}
 * @param assigneeIds 1 to 50 members of the room
 * @param needsAll whether every assignee must finish a task. An approval always needs all.
 * @param dueDate the same day in every time zone; excludes {@code dueAt}
 */
public record NewRequest(
    String kind,
    List<String> assigneeIds,
    boolean needsAll,
    @Nullable LocalDate dueDate,
    @Nullable Instant dueAt) {

  /**
   * @throws IllegalArgumentException if the kind, the number of assignees or an ID is invalid
   */
  public NewRequest {
    assigneeIds = List.copyOf(assigneeIds);
    if (!kind.equals("task") && !kind.equals("approval")) {
      throw new IllegalArgumentException("kind must be task or approval");
    }
    if (assigneeIds.isEmpty()
        || assigneeIds.size() > 50
        || !assigneeIds.stream().allMatch(id -> id.matches("[0-9]{1,19}"))) {
      throw new IllegalArgumentException("assigneeIds must have 1 to 50 user IDs");
    }
  }

  /** Returns a task that any one of the assignees can finish. */
  public static NewRequest task(String... assigneeIds) {
    return new NewRequest("task", List.of(assigneeIds), false, null, null);
  }

  public static NewRequest approval(String... approverIds) {
    return new NewRequest("approval", List.of(approverIds), false, null, null);
  }

  public NewRequest needingAll() {
    return new NewRequest(kind, assigneeIds, true, dueDate, dueAt);
  }

  public NewRequest due(LocalDate date) {
    return new NewRequest(kind, assigneeIds, needsAll, date, null);
  }

  public NewRequest due(Instant time) {
    return new NewRequest(kind, assigneeIds, needsAll, null, time);
  }

  Map<String, Object> toWire() {
    Map<String, Object> wire = new TreeMap<>(Map.of("kind", kind, "assignee_ids", assigneeIds));
    if (needsAll) {
      wire.put("needs_all", true);
    }
    if (dueDate != null) {
      wire.put("due_date", dueDate.toString());
    }
    if (dueAt != null) {
      wire.put("due_at", dueAt.toString());
    }
    return Map.copyOf(wire);
  }

  static NewRequest fromWire(Map<?, ?> wire) {
    return new NewRequest(
        String.valueOf(wire.get("kind")),
        wire.get("assignee_ids") instanceof List<?> ids
            ? ids.stream().map(String.class::cast).toList()
            : List.of(),
        wire.containsKey("needs_all"),
        wire.get("due_date") instanceof String date ? LocalDate.parse(date) : null,
        wire.get("due_at") instanceof String time ? Instant.parse(time) : null);
  }
}
