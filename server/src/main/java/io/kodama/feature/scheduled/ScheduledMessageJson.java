package io.kodama.feature.scheduled;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.api.MessageRoutes.SendMessageRequest;
import io.kodama.core.intake.MessageSubmission;
import io.kodama.core.protocol.Timestamps;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.store.Viewer;
import io.kodama.core.user.ProfileStore;
import io.kodama.feature.scheduled.ScheduledMessage.State;
import io.kodama.platform.db.Slice;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts the stored body of a scheduled message for responses and for the intake. */
final class ScheduledMessageJson {

  private ScheduledMessageJson() {}

  /** Returns the fields of the message body, with the id, time and state. */
  static ObjectNode view(ScheduledMessage message) {
    ObjectNode view =
        ApiJson.read(message.body().getBytes(StandardCharsets.UTF_8), ObjectNode.class);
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
        : view.retain("scheduled_id", "room_id", "client_id", "send_at", "state", "reason")
            .put("content", Objects.requireNonNullElse(sentText, Viewer.WITHHELD));
  }

  /**
   * Parses the body of a waiting or failed message.
   *
   * @param content replaces the stored content unless it is null
   */
  static MessageSubmission toSubmission(
      ScheduledMessage message, @Nullable String content, ProfileStore profiles) {
    byte[] body =
        content == null
            ? message.body().getBytes(StandardCharsets.UTF_8)
            : ApiJson.write(view(message).put("content", content));
    return ApiJson.read(body, SendMessageRequest.class)
        .toSubmission(message.key().roomId(), message.key().userId(), profiles);
  }
}
