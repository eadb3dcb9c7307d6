package io.kodama.core.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.kodama.model.Button;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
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
    boolean isComplete)
    implements CheckRequest {

  public static CheckedContent ofEdit(
      Message message,
      UserId editor,
      String content,
      List<Button> buttons,
      @Nullable String source) {
    return new CheckedContent(
        message.roomId(),
        editor,
        message.clientId(),
        message.seq(),
        message.typeWithText(),
        content,
        List.of(),
        buttons,
        MessageExtras.NONE.withData(message.extras().data()).withSource(source),
        true);
  }

  @Override
  public String type() {
    return seq == null ? "message.sending" : "message.editing";
  }

  @Override
  public void addData(ObjectNode json, Map<FileId, String> fileNames) {
    List<String> names =
        fileIds.stream().flatMap(file -> Stream.ofNullable(fileNames.get(file))).toList();
    // A message without text is stored with the names of its files as content.
    json.put("client_id", clientId.toString())
        .put("message_type", messageType)
        .put("content", content.isEmpty() ? String.join("\n", names) : content);
    CheckedText.addTexts(
        json,
        Stream.concat(new RoomAction.Post(content, true, buttons, extras).texts(), names.stream()));
    names.forEach(name -> json.withArrayProperty("file_names").add(name));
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
          .forEach(
              file -> {
                forwarded.withArrayProperty("file_ids").add(file.fileId().toString());
                forwarded.withArrayProperty("file_names").add(file.name());
              });
    }
  }
}
