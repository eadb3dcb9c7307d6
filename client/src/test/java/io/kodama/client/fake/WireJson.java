package io.kodama.client.fake;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import io.kodama.client.frame.Changes;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.LiveEvent;
import io.kodama.client.frame.Message;
import io.kodama.client.frame.NewPoll;
import io.kodama.client.frame.NewPost;
import io.kodama.client.frame.NewRequest;
import io.kodama.client.frame.PostPage;
import io.kodama.client.frame.ServerFrame;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/**
 * The server-side counterpart of the client's codec. It maps frames by their record component
 * names, so new fields need no changes here.
 */
public final class WireJson {

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .visibility(PropertyAccessor.FIELD, Visibility.ANY)
          .visibility(PropertyAccessor.GETTER, Visibility.NONE)
          .visibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
          .addModule(
              new SimpleModule()
                  .addSerializer(Instant.class, new InstantWriter())
                  .addDeserializer(Instant.class, new InstantReader()))
          .build();

  private WireJson() {}

  /** Always prints milliseconds, even if they are zero. */
  private static final class InstantWriter extends StdSerializer<Instant> {

    private static final long serialVersionUID = 1L;
    private static final DateTimeFormatter FORMAT =
        new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    InstantWriter() {
      super(Instant.class);
    }

    @Override
    public void serialize(Instant time, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      out.writeString(FORMAT.format(time));
    }
  }

  private static final class InstantReader extends StdDeserializer<Instant> {

    private static final long serialVersionUID = 1L;

    InstantReader() {
      super(Instant.class);
    }

    @Override
    public Instant deserialize(JsonParser in, DeserializationContext context) throws IOException {
      return Instant.parse(in.getText());
    }
  }

  /** Parses a client frame. */
  public static ClientFrame readFrame(String text) throws IOException {
    return readFrame(JSON.readTree(text));
  }

  public static ClientFrame readFrame(JsonNode frame) throws IOException {
    String type = frame.required("type").textValue();
    // Event data is held as JSON text.
    JsonNode fields =
        frame.has("data")
            ? ((ObjectNode) frame.deepCopy()).put("data", frame.get("data").toString())
            : frame;
    for (Class<?> kind : ClientFrame.class.getPermittedSubclasses()) {
      if (typeOf(kind).equals(type)) {
        return (ClientFrame) JSON.treeToValue(fields, kind);
      }
    }
    throw new IOException("unknown frame " + frame);
  }

  /** Returns the wire names of all client frame types. */
  public static String[] clientTypes() {
    return Arrays.stream(ClientFrame.class.getPermittedSubclasses())
        .map(WireJson::typeOf)
        .toArray(String[]::new);
  }

  private static String typeOf(Class<?> kind) {
    return SnakeCaseStrategy.INSTANCE.translate(kind.getSimpleName());
  }

  /** Encodes a server frame. */
  public static ObjectNode writeFrame(ServerFrame frame) {
    return switch (frame) {
      case ServerFrame.Welcome welcome -> {
        ObjectNode json = typed("welcome", welcome);
        yield welcome.moreRooms() ? json : json.without("more_rooms");
      }
      case ServerFrame.Ack ack -> typed("ack", ack);
      case ServerFrame.SyncPage page -> typed("sync", page);
      case ServerFrame.Live(Message message) -> typed("message", message);
      case ServerFrame.Read read -> typed("read", read);
      case ServerFrame.Typing typing -> typed("typing", typing);
      case ServerFrame.Presence presence -> typed("presence", presence);
      case ServerFrame.RoomChange change -> typed("room", change);
      case ServerFrame.Reconnect reconnect -> typed("reconnect", reconnect);
      case ServerFrame.Pong pong -> typed("pong", pong);
      case ServerFrame.Refusal refusal -> {
        ObjectNode json = typed("error", refusal).put("code", refusal.word()).without("word");
        json.properties().removeIf(field -> field.getValue().isNull());
        yield json;
      }
      case ServerFrame.Unknown unknown -> JSON.valueToTree(unknown);
    };
  }

  /** Encodes a welcome that includes each room's change revision. */
  public static ObjectNode writeWelcome(ServerFrame.Welcome welcome, Map<String, Long> revs) {
    ObjectNode json = writeFrame(welcome);
    for (JsonNode room : json.path("rooms")) {
      ((ObjectNode) room).put("last_rev", revs.get(room.path("room_id").textValue()));
    }
    return json;
  }

  public static ObjectNode writePage(String roomId, PostPage page) {
    return JSON.createObjectNode()
        .put("type", "sync")
        .put("room_id", roomId)
        .put("has_more", page.hasMore())
        .put("rev", page.rev())
        .set("messages", JSON.valueToTree(page.posts()));
  }

  public static ObjectNode writeChanges(Changes changes) {
    ObjectNode json =
        JSON.createObjectNode()
            .put("type", "changes")
            .put("room_id", changes.roomId())
            .put("after_rev", changes.afterRev())
            .put("rev", changes.rev());
    json.set("messages", JSON.valueToTree(changes.posts()));
    return changes.hasMore() ? json.put("has_more", true) : json;
  }

  public static ObjectNode writeEvent(LiveEvent event) {
    ObjectNode json = typed("event", event);
    try {
      json.set("data", JSON.readTree(event.data()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (event.missed() == 0) {
      json.remove("missed");
    }
    json.properties()
        .removeIf(field -> field.getValue().isNull() && !field.getKey().equals("data"));
    return json;
  }

  /** Parses a {@code send} frame or the body of a {@code POST}. */
  public static NewPost readPost(String roomId, JsonNode send) {
    NewPost post =
        NewPost.to(roomId, send.required("content").textValue())
            .withClientId(UUID.fromString(send.required("client_id").textValue()))
            .withType(send.path("message_type").asText("text"));
    post = send.has("quote_seq") ? post.quoting(send.get("quote_seq").longValue()) : post;
    post = send.has("thread_seq") ? post.inThread(send.get("thread_seq").longValue()) : post;
    post = send.path("in_room").asBoolean() ? post.alsoInRoom() : post;
    if (send.has("file_ids")) {
      List<String> files = new ArrayList<>();
      send.get("file_ids").forEach(id -> files.add(id.textValue()));
      post = post.withFiles(files);
    }
    post = send.has("poll") ? post.withPoll(read(send.get("poll"), NewPoll.class)) : post;
    post = send.path("confirm").asBoolean() ? post.requestingConfirmation() : post;
    post = send.has("request") ? post.withRequest(readRequest(send.get("request"))) : post;
    post = send.path("note").asBoolean() ? post.asNote() : post;
    if (send.has("forward")) {
      post =
          post.forwarding(send.at("/forward/room_id").asText(), send.at("/forward/seq").asLong());
    }
    return send.path("quiet").asBoolean() ? post.quietly() : post;
  }

  private static NewRequest readRequest(JsonNode json) {
    return new NewRequest(
        json.get("kind").asText(),
        json.get("assignee_ids").valueStream().map(JsonNode::asText).toList(),
        json.path("needs_all").asBoolean(),
        json.has("due_date") ? LocalDate.parse(json.get("due_date").asText()) : null,
        json.has("due_at") ? Instant.parse(json.get("due_at").asText()) : null);
  }

  public static ObjectNode typed(String type, Object frame) {
    return JSON.createObjectNode().put("type", type).setAll(write(frame));
  }

  /** Parses any record from its wire field names. */
  public static <T> T read(JsonNode json, Class<T> type) {
    return JSON.convertValue(json, type);
  }

  /** Encodes any record with its wire field names. */
  public static ObjectNode write(Object value) {
    return JSON.valueToTree(value);
  }
}
