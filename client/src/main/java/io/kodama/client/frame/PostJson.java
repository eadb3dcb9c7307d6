package io.kodama.client.frame;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import io.kodama.client.frame.FrameFields.ParseMode;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The Jackson serializer and deserializer for the wire format of a {@link Post}. */
final class PostJson {

  private PostJson() {}

  static final class Deserializer extends StdDeserializer<Post> {

    private static final long serialVersionUID = 1L;

    Deserializer() {
      super(Post.class);
    }

    @Override
    public Post deserialize(JsonParser in, DeserializationContext context) throws IOException {
      try {
        return FrameReader.post(FrameFields.read(in, ParseMode.POSTS));
      } catch (FrameException e) {
        throw JsonMappingException.from(in, "invalid message: " + e.getMessage(), e);
      }
    }
  }

  static final class Serializer extends StdSerializer<Post> {

    private static final long serialVersionUID = 1L;

    /** Always prints milliseconds, even if they are zero. */
    private static final DateTimeFormatter TIME_FORMAT =
        new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    Serializer() {
      super(Post.class);
    }

    @Override
    public void serialize(Post post, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      out.writeStartObject(post);
      write(post.message(), out);
      if (post.rev() > 0) {
        out.writeNumberField("rev", post.rev());
      }
      write("edited_at", post.editedAt(), out);
      write("pinned_at", post.pinnedAt(), out);
      write(post.reactions(), out);
      write("quote_seq", post.quoteSeq(), out);
      write("thread_seq", post.threadSeq(), out);
      writeFlag("in_room", post.threadSeq() != null && post.inRoom(), out);
      writeFlag("quiet", post.quiet(), out);
      write(post.replies(), out);
      writeMentions(post.mentions(), out);
      writeGroupMentions(post.groupMentions(), out);
      writeFiles(post.files(), out);
      writeButtons(post.buttons(), out);
      writePoll(post.poll(), out);
      writeConfirmations(post.confirmations(), out);
      writeRequest(post.request(), out);
      writeNote(post.note(), out);
      writeForwarded(post.forwarded(), out);
      writeLinks(post.links(), out);
      writeCall(post.call(), out);
      if (!post.blocks().isEmpty()) {
        provider.defaultSerializeField("blocks", post.blocks(), out);
      }
      writeFlag("streaming", post.streaming(), out);
      writeFlag("interrupted", post.interrupted(), out);
      out.writeEndObject();
    }

    private static void write(Message message, JsonGenerator out) throws IOException {
      out.writeStringField("room_id", message.roomId());
      out.writeNumberField("seq", message.seq());
      out.writeStringField("message_id", message.messageId());
      out.writeStringField("user_id", message.userId());
      out.writeStringField("client_id", message.clientId());
      out.writeStringField("content", message.content());
      out.writeStringField("message_type", message.messageType());
      write("timestamp", message.timestamp(), out);
    }

    private static void write(List<Reaction> reactions, JsonGenerator out) throws IOException {
      if (reactions.isEmpty()) {
        return;
      }
      out.writeArrayFieldStart("reactions");
      for (Reaction reaction : reactions) {
        out.writeStartObject();
        out.writeStringField("reaction", reaction.reaction());
        out.writeNumberField("count", reaction.count());
        writeUsers(reaction.userIds(), out);
        writeOptional("mine", reaction.mine(), out);
        out.writeEndObject();
      }
      out.writeEndArray();
    }

    private static void write(@Nullable Replies replies, JsonGenerator out) throws IOException {
      if (replies == null) {
        return;
      }
      out.writeObjectFieldStart("replies");
      out.writeNumberField("count", replies.count());
      out.writeNumberField("last_seq", replies.lastSeq());
      write("last_at", replies.lastAt(), out);
      writeUsers(replies.userIds(), out);
      out.writeEndObject();
    }

    private static void writeMentions(List<Mention> mentions, JsonGenerator out)
        throws IOException {
      if (mentions.isEmpty()) {
        return;
      }
      out.writeArrayFieldStart("mentions");
      for (Mention mention : mentions) {
        out.writeStartObject();
        out.writeNumberField("from", mention.from());
        out.writeNumberField("to", mention.to());
        writeOptional("user_id", mention.userId(), out);
        out.writeEndObject();
      }
      out.writeEndArray();
    }

    private static void writeGroupMentions(List<GroupMention> mentions, JsonGenerator out)
        throws IOException {
      if (mentions.isEmpty()) {
        return;
      }
      out.writeArrayFieldStart("group_mentions");
      for (GroupMention mention : mentions) {
        out.writeStartObject();
        out.writeNumberField("from", mention.from());
        out.writeNumberField("to", mention.to());
        writeOptional("group_id", mention.groupId(), out);
        writeFlag("here", mention.here(), out);
        out.writeEndObject();
      }
      out.writeEndArray();
    }

    private static void writeButtons(List<Button> buttons, JsonGenerator out) throws IOException {
      if (buttons.isEmpty()) {
        return;
      }
      out.writeArrayFieldStart("buttons");
      for (Button button : buttons) {
        out.writeStartObject();
        out.writeStringField("id", button.id());
        out.writeStringField("label", button.label());
        writeOptional("style", button.style(), out);
        out.writeEndObject();
      }
      out.writeEndArray();
    }

    private static void writePoll(@Nullable Poll poll, JsonGenerator out) throws IOException {
      if (poll == null) {
        return;
      }
      out.writeObjectFieldStart("poll");
      out.writeArrayFieldStart("options");
      for (Poll.Option option : poll.options()) {
        out.writeStartObject();
        out.writeStringField("text", option.text());
        out.writeNumberField("count", option.count());
        if (!poll.anonymous()) {
          writeUsers(option.userIds(), out);
        }
        writeOptional("mine", option.mine(), out);
        out.writeEndObject();
      }
      out.writeEndArray();
      writeFlag("multiple", poll.multiple(), out);
      writeFlag("anonymous", poll.anonymous(), out);
      writeFlag("closed", poll.closed(), out);
      out.writeEndObject();
    }

    private static void writeConfirmations(@Nullable Confirmations confirmations, JsonGenerator out)
        throws IOException {
      if (confirmations == null) {
        return;
      }
      out.writeObjectFieldStart("confirmations");
      out.writeNumberField("count", confirmations.count());
      writeOptional("mine", confirmations.mine(), out);
      out.writeEndObject();
    }

    private static void writeRequest(@Nullable AssignedRequest request, JsonGenerator out)
        throws IOException {
      if (request == null) {
        return;
      }
      out.writeObjectFieldStart("request");
      out.writeStringField("kind", request.kind());
      out.writeStringField("status", request.status());
      out.writeStringField("requester_id", request.requesterId());
      out.writeArrayFieldStart("assignees");
      for (AssignedRequest.Assignee assignee : request.assignees()) {
        out.writeStartObject();
        out.writeStringField("user_id", assignee.userId());
        out.writeStringField("status", assignee.status());
        write("responded_at", assignee.respondedAt(), out);
        out.writeEndObject();
      }
      out.writeEndArray();
      writeFlag("needs_all", request.needsAll(), out);
      if (request.dueDate() != null) {
        out.writeStringField("due_date", request.dueDate().toString());
      }
      write("due_at", request.dueAt(), out);
      out.writeEndObject();
    }

    private static void writeNote(@Nullable Note note, JsonGenerator out) throws IOException {
      if (note != null) {
        out.writeObjectFieldStart("note");
        writeOptional("editor_id", note.editorId(), out);
        out.writeEndObject();
      }
    }

    private static void writeForwarded(@Nullable Forwarded forwarded, JsonGenerator out)
        throws IOException {
      if (forwarded == null) {
        return;
      }
      out.writeObjectFieldStart("forwarded");
      write("timestamp", forwarded.timestamp(), out);
      out.writeStringField("content", forwarded.content());
      writeFiles(forwarded.files(), out);
      writeOptional("user_id", forwarded.userId(), out);
      writeOptional("room_id", forwarded.roomId(), out);
      write("seq", forwarded.seq(), out);
      out.writeEndObject();
    }

    private static void writeLinks(List<LinkPreview> links, JsonGenerator out) throws IOException {
      if (links.isEmpty()) {
        return;
      }
      out.writeArrayFieldStart("links");
      for (LinkPreview link : links) {
        out.writeStartObject();
        out.writeStringField("url", link.url());
        writeOptional("title", link.title(), out);
        writeOptional("description", link.description(), out);
        writeOptional("site", link.site(), out);
        writeOptional("image_url", link.imageUrl(), out);
        out.writeEndObject();
      }
      out.writeEndArray();
    }

    private static void writeCall(@Nullable CallSummary call, JsonGenerator out)
        throws IOException {
      if (call == null) {
        return;
      }
      out.writeObjectFieldStart("call");
      out.writeNumberField("duration_s", call.durationS());
      writeUsers(call.userIds(), out);
      writeFlag("missed", call.missed(), out);
      out.writeEndObject();
    }

    private static void writeFlag(String name, boolean value, JsonGenerator out)
        throws IOException {
      if (value) {
        out.writeBooleanField(name, true);
      }
    }

    private static void writeOptional(String name, @Nullable Object value, JsonGenerator out)
        throws IOException {
      if (value != null) {
        out.writeObjectField(name, value);
      }
    }

    private static void writeFiles(List<Attachment> files, JsonGenerator out) throws IOException {
      if (files.isEmpty()) {
        return;
      }
      out.writeArrayFieldStart("files");
      for (Attachment file : files) {
        out.writeStartObject();
        out.writeStringField("file_id", file.fileId());
        out.writeStringField("name", file.name());
        out.writeStringField("content_type", file.contentType());
        out.writeNumberField("size", file.size());
        write("width", file.width() == null ? null : (long) file.width(), out);
        write("height", file.height() == null ? null : (long) file.height(), out);
        write("duration_ms", file.durationMs(), out);
        if (!file.preview().isEmpty()) {
          out.writeArrayFieldStart("preview");
          for (int width : file.preview()) {
            out.writeNumber(width);
          }
          out.writeEndArray();
        }
        out.writeEndObject();
      }
      out.writeEndArray();
    }

    private static void writeUsers(List<String> userIds, JsonGenerator out) throws IOException {
      out.writeArrayFieldStart("user_ids");
      for (String userId : userIds) {
        out.writeString(userId);
      }
      out.writeEndArray();
    }

    private static void write(String name, @Nullable Instant time, JsonGenerator out)
        throws IOException {
      if (time != null) {
        out.writeStringField(name, TIME_FORMAT.format(time));
      }
    }

    private static void write(String name, @Nullable Long number, JsonGenerator out)
        throws IOException {
      if (number != null) {
        out.writeNumberField(name, number);
      }
    }
  }
}
