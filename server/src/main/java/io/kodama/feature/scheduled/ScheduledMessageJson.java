package io.kodama.feature.scheduled;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.api.MessageRoutes.SendMessageRequest;
import io.kodama.core.intake.MessageSubmission;
import io.kodama.core.protocol.Timestamps;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.store.MessageExtrasJson;
import io.kodama.core.store.Viewer;
import io.kodama.core.user.ProfileStore;
import io.kodama.feature.scheduled.ScheduledMessage.State;
import io.kodama.model.Button;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageKey;
import io.kodama.model.Placement;
import io.kodama.model.SendOptions;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import io.kodama.platform.runtime.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Converts the stored body of a scheduled message for responses and for the intake. */
final class ScheduledMessageJson {

  /**
   * Holds what the server added to a message that it converted. Clients neither send nor see it.
   */
  private static final String PRESET = "preset";

  private ScheduledMessageJson() {}

  /**
   * Returns the body of a converted message, which has no poll, confirmation request or forward.
   */
  static String toBody(MessageSubmission submission, Instant now) {
    Placement placement = submission.placement();
    ObjectNode body =
        Json.JSON
            .createObjectNode()
            .put("client_id", submission.clientId().toString())
            .put("content", submission.content())
            .put("thread_seq", placement.threadSeq())
            .put("in_room", placement.inRoom());
    submission.fileIds().forEach(file -> body.withArrayProperty("file_ids").add(file.toString()));
    for (Button button : submission.buttons()) {
      body.withArrayProperty("buttons")
          .addObject()
          .put("id", button.id())
          .put("label", button.label())
          .put("style", button.style() == null ? null : ApiJson.wireName(button.style()));
    }
    body.putObject(PRESET)
        .put("created_at", now.getEpochSecond())
        .put("extras", MessageExtrasJson.write(submission.options().preset()));
    return body.toString();
  }

  static MessageScheduler.Entry toEntry(ScheduledMessage message) {
    ObjectNode body = bodyOf(message);
    return new MessageScheduler.Entry(
        message.id(),
        message.key().roomId(),
        message.sendAt(),
        Instant.ofEpochSecond(body.path(PRESET).path("created_at").asLong()),
        body.path("content").asText(),
        presetOf(body).source());
  }

  static ObjectNode bodyOf(ScheduledMessage message) {
    return ApiJson.read(message.body().getBytes(StandardCharsets.UTF_8), ObjectNode.class);
  }

  private static MessageExtras presetOf(ObjectNode body) {
    return MessageExtrasJson.read(body.path(PRESET).path("extras").textValue());
  }

  /** Returns the fields of the message body, with the id, time and state. */
  static ObjectNode view(ScheduledMessage message) {
    ObjectNode view = SeriesBody.moveDueDate(bodyOf(message).without(PRESET), message.sendAt());
    if (view.has(SeriesBody.REPEAT)) {
      view.put("user_id", message.key().userId().toString());
    }
    view.put("scheduled_id", Long.toString(message.id()))
        .put("room_id", message.key().roomId().toString())
        .put("content", view.path("content").asText())
        .put("send_at", Timestamps.format(message.sendAt()))
        .put(
            "state",
            ApiJson.wireName(message.state() == State.SENDING ? State.SENT : message.state()));
    return message.reason() == null ? view : view.put("reason", message.reason());
  }

  static Slice<ObjectNode> view(Slice<ScheduledMessage> page) {
    return new Slice<>(
        page.items().stream().map(ScheduledMessageJson::view).toList(), page.nextCursor());
  }

  /** Without the read right, the view has only the metadata and the text of the request. */
  static ObjectNode afterChange(
      Viewer viewer, ScheduledMessage message, @Nullable String sentText) {
    ObjectNode view = view(message);
    return viewer.mayRead()
        ? view
        : view.retain(
                "scheduled_id",
                "room_id",
                "client_id",
                "send_at",
                "state",
                "reason",
                SeriesBody.REPEAT)
            .put("content", Objects.requireNonNullElse(sentText, Viewer.WITHHELD));
  }

  /** Returns a series as the message of another user, without a bot's buttons. */
  static ScheduledMessage adopted(ScheduledMessage series, UserId user, String content) {
    UUID clientId = UUID.randomUUID();
    ObjectNode body =
        bodyOf(series)
            .put("client_id", clientId.toString())
            .put("content", content)
            .without(List.of("buttons", "previous_author_id"));
    return new ScheduledMessage(
        series.id(),
        new MessageKey(series.key().roomId(), user, clientId),
        series.sendAt(),
        series.state(),
        series.version(),
        body.toString(),
        series.reason());
  }

  /** Parses the body of a waiting or failed message. */
  static MessageSubmission toSubmission(ScheduledMessage message, ProfileStore profiles) {
    return parse(message, bodyOf(message), profiles);
  }

  /** Replaces the content and its blocks. Omits the request, whose assignees may have left. */
  static MessageSubmission toEditedSubmission(
      ScheduledMessage message, String content, ProfileStore profiles) {
    return parse(message, view(message).put("content", content).without("request"), profiles);
  }

  private static MessageSubmission parse(
      ScheduledMessage message, ObjectNode body, ProfileStore profiles) {
    MessageExtras preset = presetOf(body);
    MessageSubmission parsed =
        ApiJson.read(ApiJson.write(body), SendMessageRequest.class)
            .toSubmission(message.key().roomId(), message.key().userId(), profiles);
    return preset.isEmpty()
        ? parsed
        : new MessageSubmission(
            parsed.roomId(),
            parsed.clientId(),
            parsed.messageType(),
            parsed.content(),
            parsed.placement(),
            parsed.fileIds(),
            parsed.buttons(),
            SendOptions.of(preset));
  }
}
