package io.kodama.feature.scheduled;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.api.MessageRoutes.SendMessageRequest;
import io.kodama.core.protocol.ClientFrameParser.InvalidFieldException;
import io.kodama.core.protocol.RequestInput;
import io.kodama.core.protocol.Timestamps;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.rest.RequestFields;
import io.kodama.feature.scheduled.repeat.RepeatFields;
import io.kodama.feature.scheduled.repeat.RepeatRule;
import io.kodama.model.UserId;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Converts the stored body of a series: a message body with a {@code repeat} rule. */
public final class SeriesBody {

  static final String REPEAT = "repeat";

  /** The day of the occurrence to which the stored due date belongs. Clients do not see it. */
  private static final String FIRST_DAY = "first_day";

  private SeriesBody() {}

  /** Returns the body of a new series. The message must be valid. */
  static ObjectNode create(SendMessageRequest message, RepeatFields repeat, Instant first) {
    ObjectNode body = toJson(message);
    if (!body.path("file_ids").isEmpty() || body.hasNonNull("forward")) {
      throw ApiException.invalid("repeat cannot be combined with file_ids or forward");
    }
    JsonNode request = body.path("request");
    LocalDate firstDay = repeat.toRule().dateOf(first);
    if (request.hasNonNull("due_date") && dueDate(request).isBefore(firstDay)) {
      throw ApiException.invalid(
          "request.due_date must not be before the first occurrence on " + firstDay);
    }
    if (request.hasNonNull("due_at") && dueAt(request).isBefore(first)) {
      throw ApiException.invalid(
          "request.due_at must not be before the first occurrence at " + Timestamps.format(first));
    }
    if (request.isObject()) {
      body.put(FIRST_DAY, firstDay.toString());
    }
    return body.set(REPEAT, toJson(repeat));
  }

  /** Returns null unless the body belongs to a series. */
  static @Nullable RepeatFields repeatOf(ObjectNode body) {
    return body.hasNonNull(REPEAT)
        ? ApiJson.read(ApiJson.write(body.get(REPEAT)), RepeatFields.class)
        : null;
  }

  /** Moves the due date of a task or an approval to the occurrence at a time. Changes the body. */
  static ObjectNode moveDueDate(ObjectNode body, Instant occurrence) {
    JsonNode firstDay = body.remove(FIRST_DAY);
    RepeatFields repeat = repeatOf(body);
    if (firstDay != null && repeat != null && body.get("request") instanceof ObjectNode request) {
      RepeatRule rule = repeat.toRule();
      long days =
          ChronoUnit.DAYS.between(LocalDate.parse(firstDay.asText()), rule.dateOf(occurrence));
      if (request.hasNonNull("due_date")) {
        request.put("due_date", dueDate(request).plusDays(days).toString());
      }
      if (request.hasNonNull("due_at")) {
        Instant due = dueAt(request).atZone(rule.zone()).plusDays(days).toInstant();
        request.put("due_at", Timestamps.format(due));
      }
    }
    return body;
  }

  /** Returns the message body of one occurrence. */
  static ObjectNode occurrence(ScheduledMessage series, Instant at, UUID clientId) {
    return moveDueDate(ScheduledMessageJson.bodyOf(series), at)
        .put("client_id", clientId.toString())
        .without(REPEAT);
  }

  /**
   * Replaces each assignee of an imported message, and removes those without a replacement. If none
   * is left, or an approval would need fewer approvers than its author chose, the message becomes a
   * task for the author.
   */
  public static void replaceAssignees(
      ObjectNode body, Function<UserId, @Nullable UserId> replacement, UserId author) {
    if (body.get("request") instanceof ObjectNode request) {
      List<UserId> chosen =
          request
              .path("assignee_ids")
              .valueStream()
              .flatMap(id -> UserId.parse(id.asText()).stream())
              .toList();
      List<UserId> kept = chosen.stream().map(replacement).filter(Objects::nonNull).toList();
      if (kept.size() < chosen.size()
          && (kept.isEmpty() || request.path("kind").asText().equals("approval"))) {
        request.put("kind", "task");
        kept = List.of(author);
      }
      ArrayNode ids = request.putArray("assignee_ids");
      kept.forEach(user -> ids.add(user.toString()));
    }
  }

  /** Copies the rule and the task or approval of an exported body, or throws 422. */
  public static void copyValidated(ObjectNode exported, ObjectNode body, Instant sendAt) {
    RepeatFields repeat = repeatOf(exported);
    if (repeat != null) {
      body.set(REPEAT, toJson(repeat.complete(sendAt)));
    }
    if (exported.hasNonNull("request")) {
      RequestInput request =
          ApiJson.read(ApiJson.write(exported.get("request")), RequestInput.class);
      try {
        request.toRequest("request.");
        body.set("request", toJson(request));
        if (exported.has(FIRST_DAY)) {
          body.put(FIRST_DAY, LocalDate.parse(exported.get(FIRST_DAY).asText()).toString());
        }
      } catch (InvalidFieldException | DateTimeParseException e) {
        throw ApiException.invalid(String.valueOf(e.getMessage()));
      }
    }
  }

  static ObjectNode toJson(Record value) {
    return ApiJson.read(ApiJson.write(value), ObjectNode.class);
  }

  private static LocalDate dueDate(JsonNode request) {
    return LocalDate.parse(request.path("due_date").asText());
  }

  private static Instant dueAt(JsonNode request) {
    return RequestFields.time(request.path("due_at").asText(), "request.due_at");
  }
}
