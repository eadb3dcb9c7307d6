package io.kodama.core.protocol;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.core.call.Call;
import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.RetainMode;
import io.kodama.core.protocol.ServerFrames.ErrorSubject;
import io.kodama.core.store.EpochChange;
import io.kodama.core.store.MentionStatus;
import io.kodama.core.store.Profile;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore.HeadVersion;
import io.kodama.core.store.RoomStore.ReadMarker;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.core.user.UserStore.User;
import io.kodama.docs.ApiSpecification;
import io.kodama.model.Button;
import io.kodama.model.DeviceId;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageExtras.GroupMention;
import io.kodama.model.MessageId;
import io.kodama.model.MessageText;
import io.kodama.model.Placement;
import io.kodama.model.Reaction;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.ThreadSummary;
import io.kodama.model.UserId;
import io.kodama.platform.http.ErrorReason;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Checks that the AsyncAPI specification documents exactly the frames and codes of the WebSocket
 * protocol.
 */
class AsyncApiTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Instant TIME = Instant.parse("2026-05-01T12:00:00.123Z");
  private static final RoomId ROOM = new RoomId(5);
  private static final UserId USER = new UserId(7);

  private final ApiSpecification description = ApiSpecification.strict("asyncapi.yaml");

  /** Returns every frame that the server can write, keyed by its name in the specification. */
  private static Map<String, List<byte[]>> serverFrames() {
    Message message =
        new Message(ROOM, 3, new MessageId(9), USER, UUID.randomUUID(), "text", "満開です 🌸", TIME);
    Message changed =
        message
            .edited("満開でした", List.of(), TIME)
            .pinned(TIME)
            .withReactions(
                List.of(
                    new Reaction("👍", 2, List.of(USER)),
                    new Reaction("了解", 1, List.of(USER), true)))
            .withReplies(new ThreadSummary(2, 9, TIME, List.of(USER)))
            .with(
                new Placement(2L, 1L, true, true),
                List.of(new Mention(0, 4, USER), new Mention(5, 9, null)))
            .with(
                MessageExtras.NONE.withGroupMentions(
                    List.of(
                        new GroupMention(10, 14, 7), new GroupMention(15, 20, GroupMention.HERE))))
            .withRev(4);
    Room direct = new Room(ROOM, RoomType.DIRECT, null, 2, 0, 0, TIME);
    Room group = new Room(ROOM, RoomType.GROUP, "Hanami", 3, 12, 0, TIME);
    Map<String, List<byte[]>> frames = new HashMap<>();
    frames.put("welcome", List.of(welcome(false), welcome(true)));
    frames.put("ack", List.of(ServerFrames.ack(UUID.randomUUID().toString(), TIME)));
    ErrorSubject subject =
        new ErrorSubject(UUID.randomUUID().toString(), ROOM.toString(), "price", "8", "a:1");
    List<byte[]> errors = new ArrayList<>();
    for (ErrorCode code : ErrorCode.values()) {
      errors.add(
          ServerFrames.error(code, ErrorReason.ARCHIVED, "text", subject, Duration.ofNanos(1)));
    }
    errors.add(
        ServerFrames.error(ErrorCode.BAD_REQUEST, null, "unknown type", ErrorSubject.NONE, null));
    frames.put("error", errors);
    frames.put("message", List.of(ServerFrames.message(message)));
    frames.put(
        "sync_page",
        List.of(
            ServerFrames.sync(ROOM, List.of(message, changed), true, 4),
            ServerFrames.sync(ROOM, List.of(), false, 0)));
    frames.put(
        "changes",
        List.of(
            ServerFrames.changes(ROOM, 0, 4, List.of(changed, message.deleted().withRev(3)), false),
            ServerFrames.changes(ROOM, 0, 3, List.of(changed), true)));
    frames.put("read_moved", List.of(ServerFrames.read(ROOM, USER, 3)));
    frames.put("unread", List.of(ServerFrames.unread(ROOM, 3, 2)));
    frames.put(
        "typing_told",
        List.of(ServerFrames.typing(ROOM, USER, true), ServerFrames.typing(ROOM, USER, false)));
    frames.put(
        "presence",
        List.of(ServerFrames.presence(USER, true, TIME), ServerFrames.presence(USER, false, null)));
    User removed = new User(USER, "", "—", false, TIME);
    frames.put(
        "people", List.of(ServerFrames.people(List.of(new UserProfile(removed, Profile.EMPTY)))));
    frames.put(
        "room",
        List.of(
            ServerFrames.roomAdded(direct),
            ServerFrames.roomAdded(group),
            ServerFrames.roomUpdated(group, "{\"state\":\"open\"}"),
            ServerFrames.roleChanged(ROOM, USER, Role.OWNER),
            ServerFrames.roomRemoved(ROOM),
            ServerFrames.roomDeleted(ROOM)));
    LiveEvent kept =
        LiveEventFrames.event(
            ROOM, "cursor", "{\"x\":1}".getBytes(US_ASCII), RetainMode.HERE, USER, "a:1", TIME);
    frames.put(
        "event_told",
        List.of(
            LiveEventFrames.withMissed(kept.frame(), 3),
            LiveEventFrames.removal(kept, null, TIME).frame(),
            LiveEventFrames.watchers(ROOM, 12).frame()));
    frames.put(
        "state", List.of(ServerFrames.state("mentions", ROOM), ServerFrames.state("all", null)));
    List<Button> buttons = List.of(new Button("retry", "Retry", null));
    frames.put(
        "ephemeral",
        List.of(
            new EphemeralFrame(
                    ROOM,
                    "9",
                    USER,
                    "Failed",
                    TIME,
                    7L,
                    buttons,
                    "token",
                    "[{\"type\":\"divider\"}]")
                .encode()));
    HeadVersion versions = new HeadVersion(new RoomHead(9, 3), 0, 77);
    frames.put(
        "head", List.of(ServerFrames.head(ROOM, versions, List.of(new ReadMarker(ROOM, USER, 9)))));
    frames.put(
        "epoch",
        List.of(EpochFrames.epoch(new EpochChange(7, false, Map.of(ROOM, RoomHead.START)))));
    frames.put("mention", List.of(ServerFrames.mention(ROOM, 9, USER, 3L, MentionStatus.UNREAD)));
    frames.put("sidebar", List.of(ServerFrames.sidebar(3)));
    Call call =
        new Call(
            8,
            ROOM,
            1,
            Call.State.RINGING,
            List.of(new Call.Participant("a:1", USER)),
            Set.of(),
            List.of(),
            "https://meet.example/a");
    frames.put("call", List.of(CallFrames.call(call, true), CallFrames.call(call.ended(), false)));
    frames.put(
        "signal_relayed",
        List.of(CallFrames.signal(8, "a:1", new RawJson("[1]".getBytes(US_ASCII)))));
    frames.put("reconnect", List.of(ServerFrames.reconnect(Duration.ZERO)));
    frames.put("pong", List.of(ServerFrames.pong(TIME)));
    return frames;
  }

  private static byte[] welcome(boolean more) {
    return ServerFrames.welcome(
        new ServerFrames.Welcome(
            USER,
            new DeviceId("phone-1"),
            "gateway:17",
            "kodama-1",
            Duration.ofSeconds(25),
            List.of(new ServerFrames.WelcomeRoom(ROOM, new RoomHead(12, 4), 0)),
            more,
            more ? List.of(ProtocolFeature.STATE) : List.of()),
        more ? new EpochChange(7, true, Map.of(ROOM, RoomHead.START)) : null);
  }

  private JsonNode payload(String message) {
    return description.at("/components/messages/" + message + "/payload");
  }

  /**
   * Returns the names of the messages at the pointer within each operation that has this action.
   */
  private Set<String> messages(String action, String pointer) {
    Set<String> names = new HashSet<>();
    for (JsonNode operation : description.at("/operations")) {
      if (operation.get("action").textValue().equals(action)) {
        for (JsonNode message : operation.at(pointer)) {
          String reference = message.get("$ref").textValue();
          names.add(reference.substring(reference.lastIndexOf('/') + 1));
        }
      }
    }
    return names;
  }

  private Set<String> clientMessages() {
    return messages("receive", "/messages");
  }

  private Set<String> serverMessages() {
    Set<String> names = messages("receive", "/reply/messages");
    names.addAll(messages("send", "/messages"));
    return names;
  }

  @Test
  void shouldDocumentExactlyTheServerFrames() throws IOException {
    for (Map.Entry<String, List<byte[]>> frames : serverFrames().entrySet()) {
      for (byte[] frame : frames.getValue()) {
        assertThat(description.validate(payload(frames.getKey()), JSON.readTree(frame)))
            .as(new String(frame, StandardCharsets.UTF_8))
            .isEmpty();
      }
    }
    assertThat(serverMessages()).isEqualTo(serverFrames().keySet());
  }

  /** A frame created by a method that this test does not list would go unchecked. */
  @Test
  void shouldCoverEveryServerFrameMethod() {
    Set<String> written =
        Arrays.stream(ServerFrames.class.getDeclaredMethods())
            .filter(method -> Modifier.isPublic(method.getModifiers()))
            .map(Method::getName)
            .collect(Collectors.toSet());

    assertThat(written)
        .containsExactlyInAnyOrder(
            "welcome",
            "state",
            "sidebar",
            "mention",
            "head",
            "ack",
            "error",
            "message",
            "sync",
            "changes",
            "read",
            "unread",
            "typing",
            "presence",
            "people",
            "roomAdded",
            "roomUpdated",
            "roleChanged",
            "roomRemoved",
            "roomDeleted",
            "reconnect",
            "pong");
  }

  @Test
  void shouldParseEveryDocumentedClientFrame() throws IOException {
    Set<Class<?>> read = new HashSet<>();
    for (String name : clientMessages()) {
      JsonNode examples = description.at("/components/messages/" + name + "/examples");
      assertThat(examples.isEmpty()).as(name).isFalse();
      for (JsonNode example : examples) {
        ClientFrame frame = ClientFrameParser.parse(JSON.writeValueAsBytes(example.get("payload")));
        assertThat(frame).as(example.toString()).isNotInstanceOf(ClientFrame.Malformed.class);
        read.add(frame.getClass());
      }
    }
    assertThat(read).isEqualTo(ClientFrameTypes.ALL);
  }

  @Test
  void shouldRejectClientFrameWithoutRequiredField() throws IOException {
    for (String name : clientMessages()) {
      JsonNode example =
          description.at("/components/messages/" + name + "/examples").get(0).get("payload");
      Set<String> required = new HashSet<>();
      payload(name).get("required").forEach(field -> required.add(field.textValue()));
      for (String field : required) {
        Map<?, ?> without = JSON.convertValue(example, Map.class);
        without.remove(field);
        assertThat(ClientFrameParser.parse(JSON.writeValueAsBytes(without)))
            .as(name + " without " + field)
            .isInstanceOf(ClientFrame.Malformed.class);
      }
    }
  }

  @Test
  void shouldHaveExamplesThatMatchTheirSchemas() {
    description
        .at("/components/messages")
        .properties()
        .forEach(
            message ->
                message
                    .getValue()
                    .get("examples")
                    .forEach(
                        example ->
                            assertThat(
                                    description.validate(
                                        message.getValue().get("payload"), example.get("payload")))
                                .as(example.toString())
                                .isEmpty()));
  }

  @Test
  void shouldResolveAllReferences() {
    for (String reference : description.references()) {
      JsonNode target = description.at(reference.substring(reference.indexOf('#') + 1));
      assertThat(target.isMissingNode()).as(reference).isFalse();
    }
    assertThat(clientMessages()).doesNotContainAnyElementsOf(serverMessages());
  }

  @Test
  void shouldDocumentExactlyTheErrorCodes() {
    Set<String> described = new HashSet<>();
    JsonNode schema = description.at("/components/schemas/ErrorCode");
    schema.get("enum").forEach(code -> described.add(code.textValue()));

    assertThat(described)
        .isEqualTo(
            Arrays.stream(ErrorCode.values()).map(ErrorCode::wire).collect(Collectors.toSet()));
    String prose = schema.get("description").textValue();
    assertThat(described).allSatisfy(code -> assertThat(prose).contains("`" + code + "`"));
  }

  @Test
  void shouldDocumentExactlyTheCloseCodes() {
    Set<Integer> described = new HashSet<>();
    description.at("/info/x-close-codes").forEach(code -> described.add(code.intValue()));

    assertThat(described)
        .isEqualTo(
            Arrays.stream(CloseCode.values()).map(CloseCode::number).collect(Collectors.toSet()));
    String prose = description.at("/info/description").textValue();
    assertThat(described).allSatisfy(code -> assertThat(prose).contains("| " + code + " |"));
  }

  @Test
  void shouldDocumentMaxContentLength() {
    assertThat(description.at("/components/schemas/Content/maxLength").intValue())
        .isEqualTo(MessageText.MAX_OTHER_BYTES);
  }
}
