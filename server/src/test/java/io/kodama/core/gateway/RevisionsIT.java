package io.kodama.core.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange;
import io.kodama.core.store.ChangeStore;
import io.kodama.core.store.ChangeStore.Change;
import io.kodama.core.store.ChangeStore.Outcome;
import io.kodama.core.store.ChangeStore.Wanted;
import io.kodama.core.store.postgres.PostgresChangeStore;
import io.kodama.model.Draft;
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
class RevisionsIT {

  private static final Duration SOON = Duration.ofSeconds(60);
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final GatewayFixture FIXTURE = new GatewayFixture();
  private static final ChangeStore CHANGES = new PostgresChangeStore(FIXTURE.database);

  private UserId ann = new UserId(1);
  private UserId bob = new UserId(1);
  private RoomId room = new RoomId(1);

  @AfterAll
  static void close() {
    FIXTURE.close();
  }

  @BeforeEach
  void makeARoom() {
    List<UserId> users = FIXTURE.users(2);
    ann = users.getFirst();
    bob = users.getLast();
    room = FIXTURE.group(users);
  }

  private static RawConnection listen(UserId user) throws IOException {
    return listen(FIXTURE, user);
  }

  private static RawConnection listen(GatewayFixture fixture, UserId user) throws IOException {
    RawConnection connection = fixture.open();
    connection.sendText(
        "{\"type\":\"hello\",\"token\":\"%s\",\"device_id\":\"d\",\"batch\":true,\"changes\":true}"
            .formatted(fixture.token(user)));
    connection.await(ServerFrame.Welcome.class, SOON);
    return connection;
  }

  private void say(RawConnection connection, String content) throws IOException {
    connection.send(GatewayFixture.send(room, content));
    connection.await(ServerFrame.Live.class, SOON);
  }

  /** Stores a message of Bob's without a hint. */
  private void append(String content) {
    FIXTURE.messages.append(
        List.of(new Draft(room, bob, UUID.randomUUID(), "text", content, Instant.now(), null)));
  }

  private long change(long seq, UserId user, Change change) {
    return change(List.of(wanted(seq, user, change)));
  }

  /** Applies the changes atomically, so that a polling gateway finds all of them or none. */
  private static long change(List<Wanted> changes) {
    Outcome outcome = CHANGES.apply(changes).getLast();
    assertThat(outcome).isInstanceOf(Outcome.Done.class);
    return ((Outcome.Done) outcome).message().revision().rev();
  }

  private Wanted wanted(long seq, UserId user, Change change) {
    return new Wanted(room, seq, user, change, false, Instant.EPOCH, Instant.now());
  }

  private void changeAndTell(long seq, UserId user, Change change) {
    FIXTURE.delivery.signal(new RoomSignal.Changed(room, change(seq, user, change)));
  }

  /** Returns all received frames in order. */
  private static Stream<JsonNode> frames(RawConnection connection) {
    return connection.texts().stream().flatMap(String::lines).map(RevisionsIT::read);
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
  void shouldTellThoseWhoAskedAndSayWhatIsTheirOwn() throws IOException {
    try (RawConnection first = listen(ann);
        RawConnection second = listen(bob);
        RawConnection old = FIXTURE.connect(bob, "old")) {
      say(first, "one");
      changeAndTell(1, bob, new Change.React("👍", true));

      JsonNode heard = awaitFrame(first, "changes", 1);
      assertThat(heard.get("after_rev").longValue()).isZero();
      assertThat(heard.get("rev").longValue()).isEqualTo(1);
      assertThat(heard.at("/messages/0/reactions/0/count").longValue()).isEqualTo(1);
      assertThat(heard.at("/messages/0/reactions/0").has("mine")).isFalse();
      JsonNode own = awaitFrame(second, "changes", 1);
      assertThat(own.at("/messages/0/reactions/0/mine").booleanValue()).isTrue();

      changeAndTell(1, ann, new Change.Edit("eins", null));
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
  void shouldTellOfAnswersAsOneChangeOfTheMessageThatBeganTheThread() throws IOException {
    int answers = 300;
    try (RawConnection first = listen(ann);
        RawConnection old = FIXTURE.connect(bob, "old")) {
      say(first, "announcement");
      for (int i = 0; i < answers; i++) {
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
                                  .isEqualTo(answers)));
      assertThat(frames(first, "changes").getLast().at("/messages/0/seq").longValue()).isEqualTo(1);
      assertThat(frames(first, "changes")).hasSizeLessThan(answers / 2);
      await().until(() -> frames(old, "message").size() == answers + 1);
      assertThat(frames(old, "changes")).isEmpty();
    }
  }

  @Test
  void shouldTellOfUnreadMessagesWhoeverMarkedThemAndAsked() throws IOException {
    try (RawConnection first = listen(ann);
        RawConnection own = listen(bob);
        RawConnection old = FIXTURE.connect(bob, "old")) {
      FIXTURE.delivery.signal(new RoomSignal.MarkedUnread(room, bob, 3, 2));
      FIXTURE.delivery.signal(new RoomSignal.ReadAgain(room, bob, 4));
      FIXTURE.delivery.signal(new RoomSignal.ReadMoved(room, bob, 6));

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
  void shouldSendStateFramesOnlyToTheUsersConnectionsThatRequestedThem() throws IOException {
    try (RawConnection own = withState(bob);
        RawConnection other = withState(ann);
        RawConnection old = listen(bob)) {
      FIXTURE.delivery.stateChanged(new StateChange(bob, StateChange.Topic.THREADS, room));
      FIXTURE.delivery.signal(new RoomSignal.ReadMoved(room, bob, 1));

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
  void shouldHaveClientsFetchAllStateAfterAPossibleLoss() throws IOException {
    try (RawConnection own = withState(bob)) {
      FIXTURE.bus.stateChanged(null); // A hint that the gateway fails to process counts as lost.

      assertThat(awaitFrame(own, "state", 1).get("changed").textValue()).isEqualTo("all");
    }
  }

  private static RawConnection withState(UserId user) throws IOException {
    RawConnection connection = FIXTURE.open();
    connection.sendText(
        """
        {"type":"hello","token":"%s","device_id":"s","features":["unknown","state"]}\
        """
            .formatted(FIXTURE.token(user)));
    connection.await(ServerFrame.Welcome.class, SOON);
    return connection;
  }

  @Test
  void shouldMakeUpForASignalThatWasLost() throws IOException {
    try (GatewayFixture polling = FIXTURE.polling(GatewayFixture.defaults());
        RawConnection connection = listen(polling, ann)) {
      say(connection, "one");
      change(1, ann, new Change.Edit("eins", null));

      assertThat(awaitFrame(connection, "changes", 1).at("/messages/0/content").textValue())
          .isEqualTo("eins");
    }
  }

  /** As after a gateway outage, when the accumulated changes span several frames. */
  @Test
  void shouldSayWhatIsTheirOwnAlsoOfAMessageThatWasChangedAgain() throws IOException {
    int others = 12;
    try (RawConnection connection = listen(bob)) {
      for (int i = 0; i <= others; i++) {
        say(connection, "m" + i);
      }
      List<Wanted> changes = new ArrayList<>();
      changes.add(wanted(1, bob, new Change.React("👍", true)));
      for (int i = 1; i <= others; i++) {
        changes.add(wanted(1 + i, bob, new Change.Edit("x".repeat(3_900), null)));
      }
      changes.add(wanted(1, bob, new Change.Edit("eins", null)));
      FIXTURE.delivery.signal(new RoomSignal.Changed(room, change(changes)));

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
  void shouldSayWhatIsTheirOwnOfAMessageThatWasReactedToBeforeItCame() throws IOException {
    try (RawConnection first = listen(ann);
        RawConnection second = listen(bob)) {
      append("one");
      changeAndTell(1, bob, new Change.React("👍", true));

      assertThat(awaitFrame(second, "message", 1).at("/reactions/0/mine").booleanValue()).isTrue();
      JsonNode others = awaitFrame(first, "message", 1).at("/reactions/0");
      assertThat(others.get("count").longValue()).isEqualTo(1);
      assertThat(others.has("mine")).isFalse();
    }
  }

  /** As when a worker died before publishing the message and its successor publishes it. */
  @Test
  void shouldSayWhatIsTheirOwnOfAMessageThatIsToldLate() throws IOException {
    try (RawConnection connection = listen(bob)) {
      append("one");
      change(1, bob, new Change.React("👍", true));
      FIXTURE.delivery.committed(FIXTURE.messages.run(room, 1, 1, 1), Instant.now());

      assertThat(awaitFrame(connection, "message", 1).at("/reactions/0/mine").booleanValue())
          .isTrue();
    }
  }

  @Test
  void shouldAnswerWhatWasChangedSince() throws IOException {
    try (RawConnection connection = listen(ann)) {
      say(connection, "one");
      say(connection, "two");
      change(1, ann, new Change.Edit("eins", null));
      change(2, bob, new Change.React("👍", true));
      change(2, ann, new Change.React("🌲", true));
      String ask = "{\"type\":\"sync_changes\",\"room_id\":\"" + room + "\",\"after_rev\":";
      try (RawConnection late = FIXTURE.connect(ann, "late")) {
        late.sendText(ask + "1}");

        JsonNode answer = awaitFrame(late, "changes", 1);
        assertThat(answer.get("rev").longValue()).isEqualTo(3);
        assertThat(answer.get("messages")).hasSize(1);
        assertThat(answer.at("/messages/0/reactions").findValuesAsText("mine"))
            .containsExactly("false", "true");
        late.sendText(ask + "9}");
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
  void shouldNeverTellOfAChangeBeforeItsMessage() throws IOException {
    try (RawConnection connection = listen(ann)) {
      for (int i = 1; i <= 20; i++) {
        append("m" + i);
        changeAndTell(i, bob, new Change.Edit("x" + i, null));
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
