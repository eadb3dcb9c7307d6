package io.kodama.core.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.model.MessageRequest;
import io.kodama.model.MessageRequest.Assignee;
import io.kodama.model.UserId;
import java.time.Instant;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/** The part of {@link MessageExtrasJson} for tasks and approvals. */
final class MessageRequestJson {
  private MessageRequestJson() {}

  static void write(ObjectNode json, MessageRequest request) {
    json.put("kind", request.kind().name())
        .put("requester", request.requester() == null ? null : request.requester().value())
        .put("all", request.needsAll())
        .put("due_day", request.dueDate() == null ? null : (int) request.dueDate().toEpochDay())
        .put("due_at", millis(request.dueAt()));
    for (Assignee assignee : request.assignees()) {
      json.withArrayProperty("assignees")
          .addArray()
          .add(assignee.userId().value())
          .add(assignee.status().name())
          .add(millis(assignee.respondedAt()));
    }
  }

  static MessageRequest read(JsonNode json) {
    return new MessageRequest(
        MessageRequest.Kind.valueOf(json.path("kind").asText()),
        json.hasNonNull("requester") ? new UserId(json.path("requester").longValue()) : null,
        json.path("assignees").valueStream().map(MessageRequestJson::assignee).toList(),
        json.path("all").booleanValue(),
        json.hasNonNull("due_day") ? LocalDate.ofEpochDay(json.path("due_day").intValue()) : null,
        instant(json.path("due_at")));
  }

  private static Assignee assignee(JsonNode json) {
    return new Assignee(
        new UserId(json.path(0).longValue()),
        MessageRequest.Status.valueOf(json.path(1).asText()),
        instant(json.path(2)));
  }

  private static @Nullable Long millis(@Nullable Instant time) {
    return time == null ? null : time.toEpochMilli();
  }

  private static @Nullable Instant instant(JsonNode json) {
    return json.isNumber() ? Instant.ofEpochMilli(json.longValue()) : null;
  }
}
