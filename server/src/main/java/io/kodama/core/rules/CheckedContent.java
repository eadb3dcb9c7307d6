package io.kodama.core.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.kodama.core.user.ExternalIdStore;
import io.kodama.model.Button;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A new message or an edit, as {@link MessageCheck} presents it to the backend.
 *
 * @param seq null for a new message
 * @param isComplete false if more content would be added after the check
 */
public record CheckedContent(
    RoomId roomId,
    UserId userId,
    UUID clientId,
    @Nullable Long seq,
    String messageType,
    String content,
    List<FileId> fileIds,
    List<Button> buttons,
    MessageExtras extras,
    boolean isComplete) {

  public static CheckedContent ofEdit(Message message, String content, List<Button> buttons) {
    return new CheckedContent(
        message.roomId(),
        message.userId(),
        message.clientId(),
        message.seq(),
        message.typeWithText(),
        content,
        List.of(),
        buttons,
        MessageExtras.NONE.withData(message.extras().data()),
        true);
  }

  byte[] toRequestBody(ExternalIdStore.Sender sender) {
    ObjectNode body = Json.JSON.createObjectNode();
    body.put("type", seq == null ? "message.sending" : "message.editing");
    if (sender.roomExternalId() != null) {
      body.put("room_external_id", sender.roomExternalId());
    }
    if (sender.userExternalId() != null) {
      body.put("user_external_id", sender.userExternalId());
    }
    addMessage(body.putObject("data"));
    return body.toString().getBytes(StandardCharsets.UTF_8);
  }

  private void addMessage(ObjectNode json) {
    json.put("room_id", roomId.toString())
        .put("user_id", userId.toString())
        .put("client_id", clientId.toString())
        .put("message_type", messageType)
        .put("content", content);
    if (seq != null) {
      json.put("seq", seq);
    }
    if (extras.data() != null) {
      json.putRawValue("data", new RawValue(extras.data()));
    }
    fileIds.forEach(file -> json.withArrayProperty("file_ids").add(file.toString()));
    buttons.forEach(
        button -> json.withArrayProperty("buttons").addObject().put("label", button.label()));
    if (extras.poll() != null) {
      ObjectNode poll = json.putObject("poll");
      extras
          .poll()
          .options()
          .forEach(option -> poll.withArrayProperty("options").add(option.text()));
    }
    if (extras.forwarded() != null) {
      ObjectNode forwarded =
          json.putObject("forwarded").put("content", extras.forwarded().content());
      extras
          .forwarded()
          .files()
          .forEach(file -> forwarded.withArrayProperty("file_ids").add(file.fileId().toString()));
    }
  }
}
