package io.kodama.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.live.RetainMode;
import io.kodama.core.protocol.ServerFrames.ErrorSubject;
import io.kodama.core.protocol.ServerFrames.Welcome;
import io.kodama.core.protocol.ServerFrames.WelcomeRoom;
import io.kodama.core.store.Profile;
import io.kodama.core.store.Profile.Status;
import io.kodama.core.store.Profile.WorkingHours;
import io.kodama.core.store.RoomHead;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.core.user.UserStore.User;
import io.kodama.docs.ApiSpecification;
import io.kodama.docs.WireExamples;
import io.kodama.model.Attachment;
import io.kodama.model.Attachment.Dimensions;
import io.kodama.model.DeviceId;
import io.kodama.model.FileId;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageExtras.GroupMention;
import io.kodama.model.Placement;
import io.kodama.model.Revision;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the server reads and writes the example frames in {@code docs/wire}. */
class FrameWireExamplesTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String CLIENT_FRAMES_FILE = "client-frames.json";
  private static final String SERVER_FRAMES_FILE = "server-frames.json";

  /** Loaded once, because each example runs as a separate test. */
  private static final ApiSpecification DESCRIPTION = ApiSpecification.strict("asyncapi.yaml");

  static Stream<JsonNode> clientFrames() {
    return WireExamples.of(CLIENT_FRAMES_FILE);
  }

  /**
   * Returns the examples that the server writes verbatim, without those that clients must only be
   * able to read.
   */
  static Stream<JsonNode> writtenFrames() {
    return WireExamples.of(SERVER_FRAMES_FILE).filter(example -> example.has("frame"));
  }

  @ParameterizedTest
  @MethodSource("clientFrames")
  void shouldParseClientFrame(JsonNode example) throws JsonProcessingException {
    String text =
        example.has("text") ? example.get("text").textValue() : example.get("frame").toString();

    ClientFrame frame = ClientFrameParser.parse(text.getBytes(StandardCharsets.UTF_8));

    if (example.has("refused")) {
      assertThat(frame)
          .isInstanceOfSatisfying(
              ClientFrame.Malformed.class,
              malformed ->
                  assertThat(malformed.clientId())
                      .isEqualTo(example.path("client_id").textValue()));
    } else {
      assertThat(WireJson.write(frame)).isEqualTo(meanings(example).getFirst());
    }
  }

  @ParameterizedTest
  @MethodSource("writtenFrames")
  void shouldWriteServerFrame(JsonNode example) throws IOException {
    JsonNode frame = example.get("frame");

    // Compare as text, because the field order matters too.
    assertThat(JSON.readTree(written(frame)).toString()).isEqualTo(frame.toString());
  }

  private static byte[] written(JsonNode frame) throws JsonProcessingException {
    return switch (text(frame, "type")) {
      case "welcome" -> ServerFrames.welcome(welcome(frame));
      case "ack" -> ServerFrames.ack(text(frame, "client_id"), time(frame));
      case "error" ->
          ServerFrames.error(
              ErrorCode.valueOf(text(frame, "code").toUpperCase(Locale.ROOT)),
              text(frame, "message"),
              new ErrorSubject(
                  frame.path("client_id").textValue(),
                  frame.path("room_id").textValue(),
                  frame.path("name").textValue()),
              frame.has("retry_after_ms") ? millis(frame, "retry_after_ms") : null);
      case "message" -> ServerFrames.message(message(frame));
      case "sync" -> {
        boolean hasMore = frame.get("has_more").booleanValue();
        yield ServerFrames.sync(room(frame), messages(frame), hasMore, number(frame, "rev"));
      }
      case "changes" ->
          ServerFrames.changes(
              room(frame),
              number(frame, "after_rev"),
              number(frame, "rev"),
              messages(frame),
              frame.has("has_more"));
      case "read" -> ServerFrames.read(room(frame), user(frame), frame.get("seq").longValue());
      case "unread" ->
          ServerFrames.unread(room(frame), number(frame, "read_seq"), number(frame, "unread"));
      case "typing" ->
          ServerFrames.typing(room(frame), user(frame), frame.get("is_typing").booleanValue());
      case "presence" ->
          ServerFrames.presence(
              user(frame), text(frame, "status").equals("online"), lastSeen(frame));
      case "state" ->
          ServerFrames.state(text(frame, "changed"), frame.has("room_id") ? room(frame) : null);
      case "sidebar" -> ServerFrames.sidebar(number(frame, "rev"));
      case "people" -> ServerFrames.people(people(frame));
      case "room" -> roomChange(frame);
      case "event" -> event(frame);
      case "reconnect" -> ServerFrames.reconnect(millis(frame, "after_ms"));
      case "pong" -> ServerFrames.pong(time(frame));
      default -> throw new AssertionError("the server has no such frame: " + frame);
    };
  }

  private static List<Message> messages(JsonNode frame) throws JsonProcessingException {
    List<Message> messages = new ArrayList<>();
    for (JsonNode message : frame.get("messages")) {
      messages.add(message(message));
    }
    return messages;
  }

  private static Message message(JsonNode json) throws JsonProcessingException {
    ObjectNode plain = json.deepCopy();
    plain.putArray("files");
    if (!plain.has("buttons")) {
      plain.putArray("buttons");
    }
    Message message = WireJson.read(plain, Message.class);
    List<Mention> mentions = json.has("mentions") ? message.mentions() : List.of();
    return message
        .with(WireJson.read(json, Placement.class), mentions)
        .with(files(json))
        .with(extras(json))
        .with(json.has("rev") ? WireJson.read(revision(json), Revision.class) : Revision.NONE);
  }

  private static MessageExtras extras(JsonNode message) throws JsonProcessingException {
    List<GroupMention> mentions = new ArrayList<>();
    for (JsonNode mention : message.path("group_mentions")) {
      long group = mention.path("group_id").asLong(GroupMention.HERE);
      mentions.add(new GroupMention(mention.get("from").asInt(), mention.get("to").asInt(), group));
    }
    ObjectNode json = message.deepCopy();
    json.withArrayProperty("links");
    json.remove(List.of("group_mentions", "forwarded"));
    MessageExtras extras = WireJson.read(json, MessageExtras.class).withGroupMentions(mentions);
    return message.get("forwarded") instanceof ObjectNode forwarded
        ? extras.withForwarded(
            WireJson.read(forwarded.deepCopy().without("files"), MessageExtras.Forwarded.class)
                .withFiles(files(forwarded)))
        : extras;
  }

  private static List<Attachment> files(JsonNode message) {
    List<Attachment> files = new ArrayList<>();
    for (JsonNode file : message.path("files")) {
      List<Integer> previews = new ArrayList<>();
      file.path("preview").forEach(width -> previews.add(width.intValue()));
      files.add(
          new Attachment(
              FileId.parse(text(file, "file_id")).orElseThrow(),
              text(file, "name"),
              text(file, "content_type"),
              number(file, "size"),
              new Dimensions((int) number(file, "width"), (int) number(file, "height")),
              number(file, "duration_ms"),
              previews));
    }
    return files;
  }

  /** A message omits empty lists. */
  private static JsonNode revision(JsonNode message) {
    ObjectNode revision = message.deepCopy();
    if (!revision.has("reactions")) {
      revision.putArray("reactions");
    }
    return revision;
  }

  private static long number(JsonNode frame, String name) {
    return frame.required(name).longValue();
  }

  private static Welcome welcome(JsonNode frame) throws JsonProcessingException {
    List<WelcomeRoom> rooms = new ArrayList<>();
    for (JsonNode room : frame.get("rooms")) {
      RoomHead head = new RoomHead(number(room, "last_seq"), number(room, "last_rev"));
      rooms.add(new WelcomeRoom(room(room), head, number(room, "read_seq")));
    }
    return new Welcome(
        user(frame),
        new DeviceId(text(frame, "device_id")),
        text(frame, "session_id"),
        text(frame, "server_id"),
        millis(frame, "heartbeat_ms"),
        rooms,
        frame.has("more_rooms"),
        frame.has("features") ? List.of(ProtocolFeature.STATE) : List.of());
  }

  private static List<UserProfile> people(JsonNode frame) {
    List<UserProfile> people = new ArrayList<>();
    for (JsonNode one : frame.get("users")) {
      User user =
          new User(
              user(one), text(one, "username"), text(one, "display_name"), false, Instant.EPOCH);
      people.add(new UserProfile(user, profile(one)));
    }
    return people;
  }

  private static Profile profile(JsonNode user) {
    JsonNode status = user.path("status");
    JsonNode hours = user.path("working_hours");
    return new Profile(
        user.path("reading").textValue(),
        status.isMissingNode()
            ? null
            : new Status(
                text(status, "emoji"), text(status, "text"), Instant.parse(text(status, "until"))),
        hours.isMissingNode()
            ? null
            : new WorkingHours(
                EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY),
                LocalTime.parse(text(hours, "from")),
                LocalTime.parse(text(hours, "to")),
                ZoneId.of(text(hours, "time_zone"))),
        user.has("picture_url") ? text(user, "picture_url").replaceFirst(".*/", "") : null,
        user.has("bot"),
        user.has("deactivated"),
        user.has("guest"));
  }

  private static byte[] event(JsonNode frame) {
    if (!frame.has("timestamp")) {
      return LiveEventFrames.watchers(room(frame), frame.get("data").intValue()).frame();
    }
    byte[] event =
        LiveEventFrames.event(
                room(frame),
                text(frame, "name"),
                frame.get("data").toString().getBytes(StandardCharsets.UTF_8),
                RetainMode.parse(frame.path("keep").asText()).orElse(RetainMode.NO),
                UserId.parse(frame.path("user_id").asText()).orElse(null),
                frame.path("from").textValue(),
                time(frame))
            .frame();
    return frame.has("missed")
        ? LiveEventFrames.withMissed(event, frame.get("missed").intValue())
        : event;
  }

  private static byte[] roomChange(JsonNode frame) throws JsonProcessingException {
    if (frame.has("role")) {
      Role role = Role.valueOf(text(frame, "role").toUpperCase(Locale.ROOT));
      return ServerFrames.roleChanged(room(frame), user(frame), role);
    }
    return switch (text(frame, "change")) {
      case "added" -> ServerFrames.roomAdded(roomData(frame));
      case "updated" -> ServerFrames.roomUpdated(roomData(frame));
      case "removed" -> ServerFrames.roomRemoved(room(frame));
      case "deleted" -> ServerFrames.roomDeleted(room(frame));
      default -> throw new AssertionError("the server knows no such change: " + frame);
    };
  }

  private static Room roomData(JsonNode frame) throws JsonProcessingException {
    ObjectNode room = frame.deepCopy();
    room.set("type", frame.get("room_type")); // The name of the record component.
    room.put("slow_mode_seconds", frame.path("slow_mode_s").asInt());
    room.put("topic", frame.path("topic").asText());
    room.put("posts_from", frame.path("posts_from").asText("members"));
    room.put("created_at", "2026-05-01T12:00:00.123Z");
    return WireJson.read(room, Room.class);
  }

  private static RoomId room(JsonNode frame) {
    return RoomId.parse(text(frame, "room_id")).orElseThrow();
  }

  private static UserId user(JsonNode frame) {
    return UserId.parse(text(frame, "user_id")).orElseThrow();
  }

  private static String text(JsonNode frame, String name) {
    return frame.required(name).textValue();
  }

  private static Duration millis(JsonNode frame, String name) {
    return Duration.ofMillis(frame.required(name).longValue());
  }

  private static Instant time(JsonNode frame) {
    return Instant.parse(text(frame, "timestamp"));
  }

  private static @Nullable Instant lastSeen(JsonNode frame) {
    return frame.get("last_seen").isNull() ? null : Instant.parse(text(frame, "last_seen"));
  }

  private static List<JsonNode> meanings(JsonNode example) {
    JsonNode means = example.path(example.has("means") ? "means" : "frame");
    List<JsonNode> frames = new ArrayList<>();
    if (means.isArray()) {
      means.forEach(frames::add);
    } else if (means.isObject()) {
      frames.add(means);
    }
    return frames;
  }

  /** Returns the schemas in {@code asyncapi.yaml} of the frames that one side sends. */
  private static List<JsonNode> frameSchemas(String file) {
    Set<String> names = new TreeSet<>();
    for (JsonNode operation : DESCRIPTION.at("/operations")) {
      boolean received = operation.get("action").textValue().equals("receive");
      String messagesPointer =
          received == file.equals(CLIENT_FRAMES_FILE)
              ? "/messages"
              : received ? "/reply/messages" : "/no";
      for (JsonNode reference : operation.at(messagesPointer)) {
        String pointer = reference.get("$ref").textValue();
        names.add(pointer.substring(pointer.lastIndexOf('/') + 1));
      }
    }
    return names.stream()
        .map(name -> DESCRIPTION.at("/components/messages/" + name + "/payload"))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {CLIENT_FRAMES_FILE, SERVER_FRAMES_FILE})
  void shouldMatchSchemaInEachExample(String file) {
    List<JsonNode> schemas = frameSchemas(file);

    assertThat(WireExamples.of(file).flatMap(example -> meanings(example).stream()))
        .isNotEmpty()
        .allSatisfy(
            frame ->
                assertThat(schemas)
                    .anySatisfy(
                        schema -> assertThat(DESCRIPTION.validate(schema, frame)).isEmpty()));
  }

  @ParameterizedTest
  @ValueSource(strings = {CLIENT_FRAMES_FILE, SERVER_FRAMES_FILE})
  void shouldHaveExampleForEachDocumentedField(String file) {
    for (JsonNode schema : frameSchemas(file)) {
      Set<String> shown = new TreeSet<>();
      WireExamples.of(file)
          .flatMap(example -> meanings(example).stream())
          .filter(frame -> DESCRIPTION.validate(schema, frame).isEmpty())
          .forEach(frame -> shown.addAll(WireExamples.fields(frame)));

      assertThat(shown).as(schema.toString()).isEqualTo(DESCRIPTION.fields(schema));
    }
  }

  @Test
  void shouldHaveExampleForEachFrameType() {
    assertThat(frameSchemas(CLIENT_FRAMES_FILE)).hasSize(ClientFrameTypes.ALL.size());
    assertThat(frameSchemas(SERVER_FRAMES_FILE)).hasSizeGreaterThan(10);
  }
}
