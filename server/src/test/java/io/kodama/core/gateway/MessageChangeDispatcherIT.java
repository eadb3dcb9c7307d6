package io.kodama.core.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.core.delivery.ChangedMessage;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange;
import io.kodama.core.gateway.rooms.RoomInternals;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.Outcome;
import io.kodama.core.store.postgres.PostgresMessageChangeStore;
import io.kodama.model.DraftBuilder;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that connections receive message changes if they opted in. */
class MessageChangeDispatcherIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final GatewayFixture FIXTURE = new GatewayFixture();
  private static final MessageChangeStore CHANGES =
      new PostgresMessageChangeStore(FIXTURE.database);

  private UserId ann = new UserId(1);
  private UserId bob = new UserId(1);
  private RoomId room = new RoomId(1);

  @AfterAll
  static void close() {
    FIXTURE.close();
  }

  @BeforeEach
  void createRoom() {
    List<UserId> users = FIXTURE.users(2);
    ann = users.getFirst();
    bob = users.getLast();
    room = FIXTURE.group(users);
  }

  private static RawConnection connectWithChanges(UserId user) throws IOException {
    return connectWithChanges(FIXTURE, user);
  }

  private static RawConnection connectWithChanges(GatewayFixture fixture, UserId user)
      throws IOException {
    RawConnection connection = fixture.open();
    connection.sendText(
        "{\"type\":\"hello\",\"token\":\"%s\",\"device_id\":\"d\",\"batch\":true,\"changes\":true}"
            .formatted(fixture.token(user)));
    connection.await(ServerFrame.Welcome.class, TIMEOUT);
    return connection;
  }

  private void send(RawConnection connection, String content) throws IOException {
    connection.send(GatewayFixture.send(room, content));
    connection.await(ServerFrame.Live.class, TIMEOUT);
  }

  /** Stores a message of Bob's without a hint. */
  private void append(String content) {
    FIXTURE.messages.append(List.of(new DraftBuilder(room, bob, content, Instant.now()).build()));
  }

  private long change(long seq, UserId user, Change change) {
    return change(List.of(changeRequest(seq, user, change)));
  }

  /** Applies the changes atomically, so that a polling gateway finds all of them or none. */
  private static long change(List<ChangeRequest> changes) {
    Outcome outcome = CHANGES.apply(changes).getLast();
    assertThat(outcome).isInstanceOf(Outcome.Done.class);
    return ((Outcome.Done) outcome).message().revision().rev();
  }

  private ChangeRequest changeRequest(long seq, UserId user, Change change) {
    return new ChangeRequest(room, seq, user, change, false, Instant.EPOCH, Instant.now());
  }

  private void changeAndPublish(long seq, UserId user, Change change) {
    FIXTURE.delivery.publishSignal(new RoomSignal.MessagesChanged(room, change(seq, user, change)));
  }

  /** Returns all received frames in order. */
  private static Stream<JsonNode> frames(RawConnection connection) {
    return connection.texts().stream().flatMap(String::lines).map(MessageChangeDispatcherIT::read);
  }

  private static List<JsonNode> frames(RawConnection connection, String type) {
    return frames(connection).filter(frame -> frame.get("type").textValue().equals(type)).toList();
  }

  private static JsonNode read(String line) {
    try {
      return JSON.readTree(line);
    } catch (JsonProcessingException e) {
      throw new AssertionError(line, e);
    }
  }

  private static JsonNode awaitFrame(RawConnection connection, String type, int number) {
    await().until(() -> frames(connection, type).size() >= number);
    return frames(connection, type).get(number - 1);
  }

  @Test
  void shouldSendChangesToEveryConnectionOfAVeryLargeRoomThatDoesNotFocusIt() throws IOException {
    int size = RoomInternals.MIN_SUBSCRIBERS_FOR_PACING;
    List<RawConnection> connections = new ArrayList<>();
    try (GatewayFixture large = FIXTURE.another(GatewayFixture.withMaxConnections(size))) {
      List<UserId> users = large.users(size);
      bob = users.getFirst();
      room = large.group(users);
      append("one");
      for (UserId user : users) {
        RawConnection connection = large.open();
        connections.add(connection);
        connection.sendText(
            """
            {"type":"hello","token":"%s","device_id":"d","changes":true,"features":["focus"]}"""
                .formatted(large.token(user)));
        connection.await(ServerFrame.Welcome.class, TIMEOUT);
      }

      long rev = change(1, bob, new Change.React("👍", true));
      large.delivery.publishSignal(new RoomSignal.MessagesChanged(room, rev));

      await().until(() -> connections.stream().allMatch(c -> frames(c, "changes").size() == 1));
    } finally {
      connections.forEach(RawConnection::close);
    }
  }

  @Test
  void shouldSendChangesToOptedInClientsAndMarkOwnReactions() throws IOException {
    try (RawConnection first = connectWithChanges(ann);
        RawConnection second = connectWithChanges(bob);
        RawConnection old = FIXTURE.connect(bob, "old")) {
      send(first, "one");
      changeAndPublish(1, bob, new Change.React("👍", true));

      JsonNode received = awaitFrame(first, "changes", 1);
      assertThat(received.get("after_rev").longValue()).isZero();
      assertThat(received.get("rev").longValue()).isEqualTo(1);
      assertThat(received.at("/messages/0/reactions/0/count").longValue()).isEqualTo(1);
      assertThat(received.at("/messages/0/reactions/0").has("mine")).isFalse();
      JsonNode own = awaitFrame(second, "changes", 1);
      assertThat(own.at("/messages/0/reactions/0/mine").booleanValue()).isTrue();

      changeAndPublish(1, ann, new Change.Edit("eins", null));
      JsonNode edited = awaitFrame(second, "changes", 2);
      assertThat(edited.get("after_rev").longValue()).isEqualTo(1);
      assertThat(edited.at("/messages/0/content").textValue()).isEqualTo("eins");
      assertThat(frames(old, "changes")).isEmpty();
    }
  }

  /**
   * Holds for any number of concurrent replies. Clients that did not opt in see the replies in the
   * room.
   */
  @Test
  void shouldCoalesceRepliesIntoChangeOfThreadRoot() throws IOException {
    int replyCount = 300;
    try (RawConnection first = connectWithChanges(ann);
        RawConnection old = FIXTURE.connect(bob, "old")) {
      send(first, "announcement");
      for (int i = 0; i < replyCount; i++) {
        old.sendText(
            "{\"type\":\"send\",\"client_id\":\"%s\",\"room_id\":\"%s\",\"content\":\"%d\",\"thread_seq\":1}"
                .formatted(UUID.randomUUID(), room, i));
      }

      await()
          .untilAsserted(
              () ->
                  assertThat(frames(first, "changes"))
                      .last()
                      .satisfies(
                          frame ->
                              assertThat(frame.at("/messages/0/replies/count").intValue())
                                  .isEqualTo(replyCount)));
      assertThat(frames(first, "changes").getLast().at("/messages/0/seq").longValue()).isEqualTo(1);
      assertThat(frames(first, "changes")).hasSizeLessThan(replyCount / 2);
      await().until(() -> frames(old, "message").size() == replyCount + 1);
      assertThat(frames(old, "changes")).isEmpty();
    }
  }

  @Test
  void shouldSendUnreadFrameOnlyToOwnOptedInConnections() throws IOException {
    try (RawConnection first = connectWithChanges(ann);
        RawConnection own = connectWithChanges(bob);
        RawConnection old = FIXTURE.connect(bob, "old")) {
      FIXTURE.delivery.publishSignal(new RoomSignal.MarkedUnread(room, bob, 3, 2));
      FIXTURE.delivery.publishSignal(new RoomSignal.ReadAgain(room, bob, 4));
      FIXTURE.delivery.publishSignal(new RoomSignal.ReadMoved(room, bob, 6));

      JsonNode unread = awaitFrame(own, "unread", 1);
      assertThat(unread.get("room_id").textValue()).isEqualTo(room.toString());
      assertThat(unread.get("read_seq").longValue()).isEqualTo(3);
      assertThat(unread.get("unread").longValue()).isEqualTo(2);
      awaitFrame(own, "read", 2);
      awaitFrame(old, "read", 2);
      assertThat(awaitFrame(first, "read", 1).get("seq").longValue()).isEqualTo(6);
      assertThat(frames(first, "read")).hasSize(1);
      assertThat(frames(first, "unread")).isEmpty();
      assertThat(frames(old, "unread")).isEmpty();
    }
  }

  @Test
  void shouldSendStateFramesOnlyToOwnOptedInConnections() throws IOException {
    try (RawConnection own = withState(FIXTURE, bob);
        RawConnection other = withState(FIXTURE, ann);
        RawConnection old = connectWithChanges(bob)) {
      FIXTURE.delivery.publishStateChange(new StateChange(bob, StateChange.Topic.THREADS, room));
      FIXTURE.delivery.publishSignal(new RoomSignal.ReadMoved(room, bob, 1));

      assertThat(awaitFrame(own, "welcome", 1).get("features")).hasToString("[\"state\"]");
      assertThat(awaitFrame(old, "welcome", 1).has("features")).isFalse();
      assertThat(awaitFrame(own, "state", 1))
          .hasToString("{\"type\":\"state\",\"changed\":\"threads\",\"room_id\":\"" + room + "\"}");
      for (RawConnection connection : List.of(other, old)) {
        awaitFrame(connection, "read", 1);
        assertThat(frames(connection, "state")).isEmpty();
      }
    }
  }

  @Test
  void shouldHaveClientsFetchAllStateAfterALossInAnEmbeddedServer() throws IOException {
    try (GatewayFixture embedded = GatewayFixture.withLocalHints();
        RawConnection own = withState(embedded, embedded.user())) {
      embedded.bus.publishStateChange(
          null); // A hint that the gateway fails to process counts as lost.

      assertThat(awaitFrame(own, "state", 1).get("changed").textValue()).isEqualTo("all");
    }
  }

  private static RawConnection withState(GatewayFixture fixture, UserId user) throws IOException {
    RawConnection connection = fixture.open();
    connection.sendText(
        """
        {"type":"hello","token":"%s","device_id":"s","features":["unknown","state"]}\
        """
            .formatted(fixture.token(user)));
    connection.await(ServerFrame.Welcome.class, TIMEOUT);
    return connection;
  }

  private void changeAndAttach(long seq, UserId user, Change change) {
    long rev = change(seq, user, change);
    FIXTURE.delivery.publishSignal(
        new RoomSignal.MessagesChanged(
            room, rev, ChangedMessage.read(CHANGES, room, rev).orElseThrow()));
  }

  @Test
  void shouldReadTheStoreOnlyIfAHintLacksAChange() throws IOException {
    try (RawConnection connection = connectWithChanges(bob)) {
      send(connection, "one");
      send(connection, "two");
      int before = FIXTURE.gatewayChanges.calls("listChangesAfter");

      changeAndAttach(1, bob, new Change.React("👍", true));
      assertThat(
              awaitFrame(connection, "changes", 1)
                  .at("/messages/0/reactions/0/mine")
                  .booleanValue())
          .isTrue();
      assertThat(FIXTURE.gatewayChanges.calls("listChangesAfter")).isEqualTo(before);

      long lost = change(1, bob, new Change.Edit("eins", null));
      changeAndAttach(2, bob, new Change.Edit("zwei", null));
      assertThat(awaitFrame(connection, "changes", 2).findValuesAsText("content"))
          .containsExactly("eins", "zwei");
      assertThat(ChangedMessage.read(CHANGES, room, lost)).isEmpty();
    }
  }

  @Test
  void shouldNotSendTheChangeOfAHintBeforeItsMessage() throws IOException {
    try (RawConnection connection = connectWithChanges(ann)) {
      append("one");
      changeAndAttach(1, bob, new Change.Edit("eins", null));

      awaitFrame(connection, "changes", 1);
      assertThat(frames(connection).map(frame -> frame.get("type").textValue()))
          .containsSubsequence("message", "changes");
    }
  }

  @Test
  void shouldRecoverLostChangeSignalByPolling() throws IOException {
    try (GatewayFixture polling = FIXTURE.polling(GatewayFixture.defaults());
        RawConnection connection = connectWithChanges(polling, ann)) {
      send(connection, "one");
      change(1, ann, new Change.Edit("eins", null));

      assertThat(awaitFrame(connection, "changes", 1).at("/messages/0/content").textValue())
          .isEqualTo("eins");
    }
  }

  /** As after a gateway outage, when the accumulated changes span several frames. */
  @Test
  void shouldMarkOwnReactionOnMessageChangedAgain() throws IOException {
    int others = 12;
    try (RawConnection connection = connectWithChanges(bob)) {
      for (int i = 0; i <= others; i++) {
        send(connection, "m" + i);
      }
      List<ChangeRequest> changes = new ArrayList<>();
      changes.add(changeRequest(1, bob, new Change.React("👍", true)));
      for (int i = 1; i <= others; i++) {
        changes.add(changeRequest(1 + i, bob, new Change.Edit("x".repeat(3_900), null)));
      }
      changes.add(changeRequest(1, bob, new Change.Edit("eins", null)));
      FIXTURE.delivery.publishSignal(new RoomSignal.MessagesChanged(room, change(changes)));

      await().until(() -> frames(connection, "changes").toString().contains("\"eins\""));
      assertThat(frames(connection, "changes")).hasSizeGreaterThan(1);
      assertThat(
              frames(connection, "changes").stream()
                  .flatMap(
                      frame -> StreamSupport.stream(frame.get("messages").spliterator(), false))
                  .filter(message -> message.get("seq").longValue() == 1))
          .last()
          .satisfies(
              message -> assertThat(message.at("/reactions/0/mine").booleanValue()).isTrue());
    }
  }

  /** As after a lost hint, when the message is read from the store with all its changes. */
  @Test
  void shouldMarkOwnReactionAddedBeforeMessageWasDelivered() throws IOException {
    try (RawConnection first = connectWithChanges(ann);
        RawConnection second = connectWithChanges(bob)) {
      append("one");
      changeAndPublish(1, bob, new Change.React("👍", true));

      assertThat(awaitFrame(second, "message", 1).at("/reactions/0/mine").booleanValue()).isTrue();
      JsonNode others = awaitFrame(first, "message", 1).at("/reactions/0");
      assertThat(others.get("count").longValue()).isEqualTo(1);
      assertThat(others.has("mine")).isFalse();
    }
  }

  /** As when a worker died before publishing the message and its successor publishes it. */
  @Test
  void shouldMarkOwnReactionOnLateMessage() throws IOException {
    try (RawConnection connection = connectWithChanges(bob)) {
      append("one");
      change(1, bob, new Change.React("👍", true));
      FIXTURE.delivery.publishMessages(FIXTURE.messages.readRange(room, 1, 1, 1), Instant.now());

      assertThat(awaitFrame(connection, "message", 1).at("/reactions/0/mine").booleanValue())
          .isTrue();
    }
  }

  @Test
  void shouldReturnChangesAfterRevision() throws IOException {
    try (RawConnection connection = connectWithChanges(ann)) {
      send(connection, "one");
      send(connection, "two");
      change(1, ann, new Change.Edit("eins", null));
      change(2, bob, new Change.React("👍", true));
      change(2, ann, new Change.React("🌲", true));
      String request = "{\"type\":\"sync_changes\",\"room_id\":\"" + room + "\",\"after_rev\":";
      try (RawConnection late = FIXTURE.connect(ann, "late")) {
        late.sendText(request + "1}");

        JsonNode response = awaitFrame(late, "changes", 1);
        assertThat(response.get("rev").longValue()).isEqualTo(3);
        assertThat(response.get("messages")).hasSize(1);
        assertThat(response.at("/messages/0/reactions").findValuesAsText("mine"))
            .containsExactly("false", "true");
        late.sendText(request + "9}");
        JsonNode refused = awaitFrame(late, "error", 1);
        assertThat(refused.get("code").textValue()).isEqualTo("unknown_rev");
        assertThat(refused.get("room_id").textValue()).isEqualTo(room.toString());
        late.sendText("{\"type\":\"sync\",\"room_id\":\"" + room + "\",\"after_seq\":1}");
        JsonNode page = awaitFrame(late, "sync", 1);
        assertThat(page.get("rev").longValue()).isEqualTo(3);
        assertThat(page.at("/messages/0/reactions/1/mine").booleanValue()).isTrue();
        assertThat(frames(late, "welcome").getFirst().at("/rooms/0/last_rev").longValue())
            .isEqualTo(3);
      }
    }
  }

  @Test
  void shouldNeverSendChangeBeforeItsMessage() throws IOException {
    try (RawConnection connection = connectWithChanges(ann)) {
      for (int i = 1; i <= 20; i++) {
        append("m" + i);
        changeAndPublish(i, bob, new Change.Edit("x" + i, null));
      }
      await()
          .until(
              () ->
                  frames(connection, "changes").stream()
                      .anyMatch(frame -> frame.get("rev").longValue() == 20));

      long newest = 0;
      for (JsonNode frame : frames(connection).toList()) {
        if (frame.get("type").textValue().equals("message")) {
          newest = frame.get("seq").longValue();
        } else if (frame.get("type").textValue().equals("changes")) {
          for (JsonNode message : frame.get("messages")) {
            assertThat(message.get("seq").longValue()).isLessThanOrEqualTo(newest);
          }
        }
      }
    }
  }
}
