package io.kodama.core.gateway;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.docs.ApiSpecification;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Table-driven test of who may send each frame. Every client frame in {@code docs/asyncapi.yaml}
 * must have a row. The test sends the frame's first example, addressed to an existing room.
 */
class FrameAuthorisationIT {

  private static final Duration TIMEOUT = ofSeconds(60);

  /** The columns of the table. */
  private enum Caller {
    OWNER,
    ADMIN,
    MEMBER,
    FORMER,
    STRANGER
  }

  /**
   * The expected outcome: the type of the response, or the error code. A frame without a response
   * is observed by the room's members. If they observe nothing, the pong of a following ping
   * arrives first.
   */
  private static final String TABLE =
      """
      hello          | welcome  welcome  welcome  welcome    welcome
      send           | ack      ack      ack      not_member not_member
      sync           | sync     sync     sync     not_member not_member
      sync_changes   | changes  changes  changes  not_member not_member
      read           | read     read     read     not_member not_member
      delivered      | pong     pong     pong     not_member not_member
      typing         | typing   typing   typing   not_member not_member
      focus          | bad_request bad_request bad_request bad_request bad_request
      watch_presence | presence presence presence presence   presence
      watch_profiles | bad_request bad_request bad_request bad_request bad_request
      watch          | event    event    event    not_found  not_found
      event          | event    event    event    not_found  not_found
      signal         | not_found not_found not_found not_found not_found
      ping           | pong     pong     pong     pong       pong
      """;

  private static final Pattern FRAME_TYPE =
      Pattern.compile("\"type\":\"(?:error\",.*?\"code\":\")?([a-z_]+)\"");

  private static GatewayFixture fixture;
  private final ApiSpecification description = ApiSpecification.lenient("asyncapi.yaml");

  @BeforeAll
  static void start() {
    fixture = new GatewayFixture();
  }

  @AfterAll
  static void stop() {
    fixture.close();
  }

  /** Returns the first example of each client frame, by type. */
  private Map<String, String> frames() {
    Map<String, String> frames = new TreeMap<>();
    for (JsonNode operation : description.at("/operations")) {
      if (operation.get("action").textValue().equals("receive")) {
        for (JsonNode message : operation.get("messages")) {
          JsonNode payload = description.resolve(message).at("/examples/0/payload");
          frames.put(payload.get("type").textValue(), payload.toString());
        }
      }
    }
    return frames;
  }

  private static Set<String> rows() {
    return TABLE.lines().map(row -> row.split(" ", 2)[0]).collect(Collectors.toSet());
  }

  @Test
  void shouldHaveARowForEveryFrame() {
    assertThat(rows()).isEqualTo(frames().keySet());
  }

  @TestFactory
  Stream<DynamicTest> shouldMatchPermissionTable() {
    Map<String, String> frames = frames();
    return TABLE
        .lines()
        .map(row -> Arrays.asList(row.split("[ |]+")))
        .map(
            row ->
                dynamicTest(
                    row.getFirst(),
                    () ->
                        assertThat(outcomes(String.valueOf(frames.get(row.getFirst()))))
                            .isEqualTo(row.subList(1, row.size()))));
  }

  @TestFactory
  Stream<DynamicTest> shouldRejectFramesBeforeAuthentication() {
    UserId user = fixture.user();
    Map<String, String> first = new TreeMap<>(frames());
    String hello = String.valueOf(first.remove("hello"));
    first.put("hello with an expired token", withToken(hello, fixture.token(user, ofSeconds(-1))));
    first.put("hello with a token of another key", withToken(hello, fixture.foreignToken(user)));
    first.put("hello with a revoked token", withToken(hello, fixture.revokedToken(user)));
    return first.entrySet().stream()
        .map(
            frame ->
                dynamicTest(
                    frame.getKey(),
                    () -> {
                      try (RawConnection connection = fixture.open()) {
                        connection.sendText(frame.getValue());
                        assertThat(connection.awaitClose(TIMEOUT)).isEqualTo(4401);
                        assertThat(frameTypes(connection.texts())).isSubsetOf("bad_request");
                      }
                    }));
  }

  @Test
  void shouldCloseConnectionWhenSessionIsRevoked() throws IOException {
    UserId user = fixture.user();
    try (RawConnection connection = fixture.open()) {
      connection.hello(fixture.signIn(user), "device-1");

      fixture.signOut(user);
      fixture.tick();

      assertThat(connection.awaitClose(TIMEOUT)).isEqualTo(4401);
    }
  }

  private static String withToken(String hello, String token) {
    return hello.replaceAll("(?<=\"token\":\")[^\"]+", token);
  }

  private List<String> outcomes(String example) throws IOException {
    List<String> outcomes = new ArrayList<>();
    for (Caller caller : Caller.values()) {
      UserId owner = fixture.user();
      UserId admin = fixture.user();
      UserId member = fixture.user();
      UserId former = fixture.user();
      RoomId room = fixture.group(List.of(owner, admin, member, former));
      fixture.rooms.putMember(room, admin, Role.ADMIN, Instant.now());
      fixture.remove(room, former);
      UserId sender =
          switch (caller) {
            case OWNER -> owner;
            case ADMIN -> admin;
            case MEMBER -> member;
            case FORMER -> former;
            case STRANGER -> fixture.user();
          };
      UserId witness = caller == Caller.OWNER ? admin : owner;
      try (RawConnection observer = fixture.connect(witness);
          RawConnection connection = fixture.connect(sender)) {
        observer.send(GatewayFixture.send(room, "something to read"));
        observer.await(ServerFrame.Live.class, TIMEOUT);
        int before = connection.texts().size();
        if (example.contains("\"event\"")) {
          connection.sendText(about(String.valueOf(frames().get("watch")), room, sender));
        }
        connection.sendText(about(example, room, sender));
        if (example.contains("\"delivered\"")) {
          connection.send(new ClientFrame.Ping());
        }
        outcomes.add(await().until(() -> outcome(connection, before, observer), Objects::nonNull));
      }
    }
    return outcomes;
  }

  private static String about(String example, RoomId room, UserId sender) {
    return example
        .replaceAll("1823605173870[01]", room.toString())
        .replaceAll("(?<=\"token\":\")[^\"]+", fixture.token(sender))
        .replace("phone-1", "device-1")
        .replaceAll("(?<=\"client_id\":\")[^\"]+", UUID.randomUUID().toString())
        .replaceAll("(?<=_(?:seq|rev)\":)[0-9]+", "0");
  }

  /**
   * Returns the first relevant frame: the sender's response, or what the other members receive.
   * Ignores unrelated message and room frames.
   */
  private static @Nullable String outcome(
      RawConnection sender, int before, RawConnection observer) {
    List<String> responses = sender.texts();
    return Stream.concat(
            frameTypes(responses.subList(before, responses.size()))
                .filter(word -> !Set.of("message", "room").contains(word)),
            frameTypes(observer.texts()).filter(word -> Set.of("read", "typing").contains(word)))
        .findFirst()
        .orElse(null);
  }

  /** Returns the type of each frame, or the code if it is an error. */
  private static Stream<String> frameTypes(List<String> texts) {
    return texts.stream()
        .flatMap(String::lines)
        .map(FRAME_TYPE::matcher)
        .filter(Matcher::find)
        .map(word -> word.group(1));
  }
}
