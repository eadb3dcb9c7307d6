package io.kodama.core.protocol;

import io.kodama.model.Button;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A bot's message that only one member sees. A later frame with the same ID replaces it.
 *
 * @param content empty to remove the message
 * @param buttonToken the client returns it with a button press or an action; null if there are no
 *     controls
 * @param blocks the layout as JSON, or null
 */
public record EphemeralFrame(
    RoomId room,
    String id,
    UserId author,
    String content,
    Instant timestamp,
    @Nullable Long threadSeq,
    List<Button> buttons,
    @Nullable String buttonToken,
    @Nullable String blocks) {

  public byte[] encode() {
    return ServerFrames.frame(
        "ephemeral",
        json -> {
          json.writeStringField("room_id", room.toString());
          json.writeStringField("ephemeral_id", id);
          json.writeStringField("user_id", author.toString());
          json.writeStringField("content", content);
          json.writeStringField("timestamp", Timestamps.format(timestamp));
          if (threadSeq != null) {
            json.writeNumberField("thread_seq", threadSeq);
          }
          if (blocks != null) {
            json.writeFieldName("blocks");
            json.writeRawValue(blocks);
          }
          if (!buttons.isEmpty()) {
            MessageJson.writeButtons(json, buttons);
          }
          if (buttonToken != null) {
            json.writeStringField("button_token", buttonToken);
          }
        });
  }
}
