package io.kodama.core.protocol;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.SerializedString;
import io.kodama.model.Attachment;
import io.kodama.model.Button;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.Placement;
import io.kodama.model.Reaction;
import io.kodama.model.Revision;
import io.kodama.model.ThreadSummary;
import io.kodama.model.UserId;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** The single JSON representation of a message, for frames and REST responses. */
public final class MessageJson {

  // The names that every message has are encoded only once.
  private static final SerializedString ROOM_ID = new SerializedString("room_id");
  private static final SerializedString SEQ = new SerializedString("seq");
  private static final SerializedString MESSAGE_ID = new SerializedString("message_id");
  private static final SerializedString USER_ID = new SerializedString("user_id");
  private static final SerializedString CLIENT_ID = new SerializedString("client_id");
  private static final SerializedString CONTENT = new SerializedString("content");
  private static final SerializedString MESSAGE_TYPE = new SerializedString("message_type");
  private static final SerializedString TIMESTAMP = new SerializedString("timestamp");

  private MessageJson() {}

  /** Writes the fields of a message into the current object. */
  public static void writeFields(JsonGenerator json, Message message) throws IOException {
    json.writeFieldName(ROOM_ID);
    IdJson.write(json, message.roomId().value());
    json.writeFieldName(SEQ);
    json.writeNumber(message.seq());
    json.writeFieldName(MESSAGE_ID);
    IdJson.write(json, message.messageId().value());
    json.writeFieldName(USER_ID);
    IdJson.write(json, message.userId().value());
    json.writeFieldName(CLIENT_ID);
    json.writeString(message.clientId().toString());
    json.writeFieldName(CONTENT);
    json.writeString(message.content());
    json.writeFieldName(MESSAGE_TYPE);
    json.writeString(message.messageType());
    json.writeFieldName(TIMESTAMP);
    Timestamps.write(json, message.timestamp());
    if (!message.placement().isPlain()) {
      writePlacement(json, message.placement());
    }
    if (!message.mentions().isEmpty()) {
      writeMentions(json, message.mentions());
    }
    if (!message.extras().isEmpty()) {
      MessageExtrasFields.write(json, message);
    }
    writeFiles(json, message.files());
    if (!message.buttons().isEmpty()) {
      writeButtons(json, message.buttons());
    }
    if (message.revision().rev() > 0 || message.revision().editedAt() != null) {
      writeRevision(json, message.revision());
    }
  }

  static void writeFiles(JsonGenerator json, List<Attachment> files) throws IOException {
    if (!files.isEmpty()) {
      json.writeArrayFieldStart("files");
      for (Attachment file : files) {
        json.writeStartObject();
        writeFields(json, file);
        json.writeEndObject();
      }
      json.writeEndArray();
    }
  }

  static void writeButtons(JsonGenerator json, List<Button> buttons) throws IOException {
    json.writeArrayFieldStart("buttons");
    for (Button button : buttons) {
      json.writeStartObject();
      json.writeStringField("id", button.id());
      json.writeStringField("label", button.label());
      if (button.style() != null) {
        json.writeStringField("style", button.style().name().toLowerCase(Locale.ROOT));
      }
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  /** Writes the fields of a file into the current object. */
  public static void writeFields(JsonGenerator json, Attachment file) throws IOException {
    json.writeStringField("file_id", file.fileId().toString());
    json.writeStringField("name", file.name());
    json.writeStringField("content_type", file.contentType());
    json.writeNumberField("size", file.size());
    if (file.shape() != null) {
      json.writeNumberField("width", file.shape().width());
      json.writeNumberField("height", file.shape().height());
    }
    if (file.durationMs() != null) {
      json.writeNumberField("duration_ms", file.durationMs());
    }
    if (!file.previews().isEmpty()) {
      json.writeArrayFieldStart("preview");
      for (int width : file.previews()) {
        json.writeNumber(width);
      }
      json.writeEndArray();
    }
  }

  private static void writePlacement(JsonGenerator json, Placement placement) throws IOException {
    if (placement.quoteSeq() != null) {
      json.writeNumberField("quote_seq", placement.quoteSeq());
    }
    if (placement.threadSeq() != null) {
      json.writeNumberField("thread_seq", placement.threadSeq());
    }
    if (placement.inRoom()) {
      json.writeBooleanField("in_room", true);
    }
    if (placement.quiet()) {
      json.writeBooleanField("quiet", true);
    }
  }

  private static void writeMentions(JsonGenerator json, List<Mention> mentions) throws IOException {
    json.writeArrayFieldStart("mentions");
    for (Mention mention : mentions) {
      json.writeStartObject();
      json.writeNumberField("from", mention.from());
      json.writeNumberField("to", mention.to());
      if (mention.userId() != null) {
        json.writeStringField("user_id", mention.userId().toString());
      }
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void writeRevision(JsonGenerator json, Revision revision) throws IOException {
    json.writeNumberField("rev", revision.rev());
    if (revision.editedAt() != null) {
      json.writeStringField("edited_at", Timestamps.format(revision.editedAt()));
    }
    if (revision.pinnedAt() != null) {
      json.writeStringField("pinned_at", Timestamps.format(revision.pinnedAt()));
    }
    if (!revision.reactions().isEmpty()) {
      json.writeArrayFieldStart("reactions");
      for (Reaction reaction : revision.reactions()) {
        write(json, reaction);
      }
      json.writeEndArray();
    }
    if (revision.replies() != null) {
      write(json, revision.replies());
    }
  }

  private static void write(JsonGenerator json, ThreadSummary replies) throws IOException {
    json.writeObjectFieldStart("replies");
    json.writeNumberField("count", replies.count());
    json.writeNumberField("last_seq", replies.lastSeq());
    json.writeStringField("last_at", Timestamps.format(replies.lastAt()));
    writeUsers(json, replies.userIds());
    json.writeEndObject();
  }

  static void writeUsers(JsonGenerator json, List<UserId> users) throws IOException {
    json.writeArrayFieldStart("user_ids");
    for (UserId user : users) {
      IdJson.write(json, user.value());
    }
    json.writeEndArray();
  }

  private static void write(JsonGenerator json, Reaction reaction) throws IOException {
    json.writeStartObject();
    json.writeStringField("reaction", reaction.reaction());
    json.writeNumberField("count", reaction.count());
    writeUsers(json, reaction.userIds());
    if (reaction.mine() != null) {
      json.writeBooleanField("mine", reaction.mine());
    }
    json.writeEndObject();
  }

  public static void write(JsonGenerator json, Message message) throws IOException {
    json.writeStartObject();
    writeFields(json, message);
    json.writeEndObject();
  }
}
