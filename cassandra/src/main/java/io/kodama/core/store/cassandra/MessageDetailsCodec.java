package io.kodama.core.store.cassandra;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.store.MemberReaction;
import io.kodama.core.store.MessageExtrasJson;
import io.kodama.model.Attachment;
import io.kodama.model.Attachment.Dimensions;
import io.kodama.model.Button;
import io.kodama.model.FileId;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.Placement;
import io.kodama.model.Reaction;
import io.kodama.model.Revision;
import io.kodama.model.ThreadSummary;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a message's metadata and reactions as the JSON object in the {@code details} column.
 *
 * <p>Null, false and empty values are omitted, and a plain message is stored as an empty string.
 * This is a persistent format: names and positions may be added but never changed.
 */
final class MessageDetailsCodec {

  private static final ObjectMapper JSON = new ObjectMapper();

  private MessageDetailsCodec() {}

  static String write(Message message, List<MemberReaction> given) {
    if (message.isPlain() && given.isEmpty()) {
      return "";
    }
    Placement placement = message.placement();
    Revision revision = message.revision();
    ObjectNode json =
        JSON.createObjectNode()
            .put("rev", revision.rev())
            .put("edited", text(revision.editedAt()))
            .put("pinned", text(revision.pinnedAt()))
            .put("quote", placement.quoteSeq())
            .put("thread", placement.threadSeq())
            .put("in_room", placement.inRoom())
            .put("quiet", placement.quiet())
            .put("extras", MessageExtrasJson.write(message.extras()));
    json.removeIf(value -> value.isNull() || (value.isBoolean() && !value.booleanValue()));
    ThreadSummary replies = revision.replies();
    if (replies != null) {
      write(replies, json.putArray("replies"));
    }
    put(json, "mentions", message.mentions(), MessageDetailsCodec::write);
    put(json, "files", message.files(), MessageDetailsCodec::write);
    put(json, "buttons", message.buttons(), MessageDetailsCodec::write);
    put(json, "reactions", revision.reactions(), MessageDetailsCodec::write);
    put(json, "given", given, MessageDetailsCodec::write);
    return json.toString();
  }

  /** Returns the message with the decoded details applied. */
  static Message read(Message text, String details) {
    if (details.isEmpty()) {
      return text;
    }
    JsonNode json = parse(details);
    return new Message(
        text.roomId(),
        text.seq(),
        text.messageId(),
        text.userId(),
        text.clientId(),
        text.messageType(),
        text.content(),
        text.timestamp(),
        new Placement(
            number(json.path("quote")),
            number(json.path("thread")),
            json.path("in_room").booleanValue(),
            json.path("quiet").booleanValue()),
        list(json.path("mentions"), MessageDetailsCodec::mention),
        list(json.path("files"), MessageDetailsCodec::file),
        list(json.path("buttons"), MessageDetailsCodec::button),
        new Revision(
            json.path("rev").longValue(),
            time(json.path("edited")),
            time(json.path("pinned")),
            list(json.path("reactions"), MessageDetailsCodec::reaction),
            json.has("replies") ? replies(json.path("replies")) : null),
        MessageExtrasJson.read(json.path("extras").textValue()));
  }

  static List<MemberReaction> reactions(String details) {
    return details.isEmpty()
        ? List.of()
        : list(parse(details).path("given"), MessageDetailsCodec::given);
  }

  private static void write(Mention mention, ArrayNode json) {
    UserId user = mention.userId();
    json.add(mention.from()).add(mention.to()).add(user == null ? null : (Long) user.value());
  }

  private static Mention mention(JsonNode json) {
    JsonNode user = json.path(2);
    return new Mention(
        json.path(0).intValue(), json.path(1).intValue(), user.isNull() ? null : user(user));
  }

  private static void write(Attachment file, ArrayNode json) {
    Dimensions shape = file.shape();
    json.add(file.fileId().value()).add(file.name()).add(file.contentType()).add(file.size());
    json.add(shape == null ? 0 : shape.width()).add(shape == null ? 0 : shape.height());
    file.previews().forEach(json.add(file.durationMs()).addArray()::add);
  }

  private static Attachment file(JsonNode json) {
    int width = json.path(4).intValue();
    return new Attachment(
        new FileId(json.path(0).longValue()),
        json.path(1).asText(),
        json.path(2).asText(),
        json.path(3).longValue(),
        width == 0 ? null : new Dimensions(width, json.path(5).intValue()),
        number(json.path(6)),
        list(json.path(7), JsonNode::intValue));
  }

  private static void write(Button button, ArrayNode json) {
    json.add(button.id()).add(button.label()).add(button.styleNumber());
  }

  private static Button button(JsonNode json) {
    return new Button(
        json.path(0).asText(), json.path(1).asText(), Button.Style.of(json.path(2).intValue()));
  }

  private static void write(Reaction reaction, ArrayNode json) {
    add(reaction.userIds(), json.add(reaction.reaction()).add(reaction.count()));
  }

  private static Reaction reaction(JsonNode json) {
    return new Reaction(
        json.path(0).asText(),
        json.path(1).longValue(),
        list(json.path(2), MessageDetailsCodec::user));
  }

  private static void write(ThreadSummary replies, ArrayNode json) {
    add(
        replies.userIds(),
        json.add(replies.count()).add(replies.lastSeq()).add(replies.lastAt().toString()));
  }

  private static ThreadSummary replies(JsonNode json) {
    return new ThreadSummary(
        json.path(0).longValue(),
        json.path(1).longValue(),
        Instant.parse(json.path(2).asText()),
        list(json.path(3), MessageDetailsCodec::user));
  }

  private static void write(MemberReaction given, ArrayNode json) {
    json.add(given.userId().value()).add(given.reaction()).add(given.rev()).add(given.on());
  }

  private static MemberReaction given(JsonNode json) {
    return new MemberReaction(
        user(json.path(0)),
        json.path(1).asText(),
        json.path(2).longValue(),
        json.path(3).booleanValue());
  }

  private static <T> void put(
      ObjectNode json, String name, List<T> items, BiConsumer<T, ArrayNode> writer) {
    items.forEach(item -> writer.accept(item, json.withArrayProperty(name).addArray()));
  }

  private static <T> List<T> list(JsonNode json, Function<JsonNode, T> reader) {
    return json.valueStream().map(reader).toList();
  }

  private static void add(List<UserId> users, ArrayNode json) {
    ArrayNode ids = json.addArray();
    users.forEach(user -> ids.add(user.value()));
  }

  private static UserId user(JsonNode json) {
    return new UserId(json.longValue());
  }

  private static @Nullable Long number(JsonNode json) {
    return json.isNumber() ? json.longValue() : null;
  }

  private static @Nullable String text(@Nullable Instant time) {
    return time == null ? null : time.toString();
  }

  private static @Nullable Instant time(JsonNode json) {
    return json.isTextual() ? Instant.parse(json.asText()) : null;
  }

  private static JsonNode parse(String details) {
    try {
      return JSON.readTree(details);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("stored message details are not valid JSON", e);
    }
  }
}
