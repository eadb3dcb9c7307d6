package io.kodama.core.gateway;

import static io.kodama.core.gateway.GatewayFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.gateway.rooms.RoomInternals;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.Outcome;
import io.kodama.core.store.RoomStore.OpenedRoom;
import io.kodama.core.store.RoomStore.ReadMarker;
import io.kodama.core.store.postgres.PostgresMessageChangeStore;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the {@code head} feature, including its numbers of statements, frames and socket writes.
 */
class HeadIT {

  private static final String BATCH = "advanceAndFindStates";
  private static final String CHANGES = "listChangesAfter";
  private static final String SCAN = "findHighestReadMarkers";
  private static final GatewayFixture FIXTURE =
      new GatewayFixture(GatewayFixture.withSlowHeartbeat(2_000));
  private static final List<UserId> USERS =
      FIXTURE.users(RoomInternals.MAX_IMMEDIATE_OBSERVERS + 10);

  private final List<HeadClient> clients = new ArrayList<>();
  private RoomId room = createRoom(4);

  @AfterAll
  static void stop() {
    FIXTURE.close();
  }

  @AfterEach
  void disconnect() {
    clients.forEach(client -> client.socket().close());
  }

  @Test
  void shouldReadTheHeadFromTheStoreWithoutHints() throws IOException {
    HeadClient client = connect(0);
    JsonNode before = client.open(room);
    store(1, 1, new Change.React("👍", true));
    FIXTURE.rooms.advanceReadMarkers(List.of(marker(1, 3)));
    FIXTURE.rooms.markUnread(marker(1, 1));
    assertThat(client.open(room).get("state_rev")).isEqualTo(before.get("state_rev"));
    FIXTURE.rooms.removeMember(room, USERS.get(3), Instant.now());

    JsonNode head = client.open(room);

    assertThat(head.get("last_seq").asLong()).isEqualTo(3);
    assertThat(head.get("last_rev").asLong()).isEqualTo(1);
    assertThat(head.get("state_rev")).isNotEqualTo(before.get("state_rev"));
    assertThat(markers(head)).containsExactlyInAnyOrder(marker(0, 0), marker(1, 3), marker(2, 0));
  }

  @Test
  void shouldSendHeadsOnlyForAddedRoomsOfAMember() throws IOException {
    RoomId left = createRoom(2);
    RoomId foreign = createRoom(1);
    RoomId last = createRoom(2);
    HeadClient client = connect(1);
    client.open(room);
    FIXTURE.rooms.removeMember(left, USERS.get(1), Instant.now()); // without a hint

    client.focus(room, left, foreign, last, last);
    client.next("head");
    client.ping();

    assertThat(client.frames("head"))
        .extracting(head -> head.get("room_id").asLong())
        .containsExactly(room.value(), last.value());
  }

  @Test
  void shouldSendTheHeadOfAFocusedRoomWhenTheUserJoins() throws IOException {
    HeadClient client = connect(0);
    client.focus(new RoomId(FIXTURE.ids.get() + 1));
    client.ping();

    RoomId joined = FIXTURE.announcedGroup(USERS.subList(0, 2));

    assertThat(client.next("head").get("room_id").asLong()).isEqualTo(joined.value());
  }

  @Test
  void shouldNotAcceptTheFeatureWithoutFocus() throws IOException {
    assertThat(connectWith(0, "head").frames("welcome").getFirst().has("features")).isFalse();
  }

  @Test
  void shouldWakeOnlyEventLoopsWithARecipientForActivity() throws IOException {
    HeadClient client = connect(0);
    assertThat(observingLoops(true)).isZero();

    client.open(room);
    assertThat(observingLoops(true)).isOne();
    assertThat(observingLoops(false)).isZero();

    HeadClient legacy = connectWith(1);
    assertThat(observingLoops(false)).isOne();

    legacy.socket().close();
    client.focus(createRoom(2));
    await().until(() -> observingLoops(true) + observingLoops(false) == 0);
  }

  private long observingLoops(boolean essential) {
    return FIXTURE.shards().stream()
        .filter(shard -> RoomInternals.hasObservers(shard, room, essential))
        .count();
  }

  @Test
  void shouldBatchHeadsWithReadMarkers() throws IOException {
    List<HeadClient> readers = List.of(connect(1), connect(2), connect(3));
    FIXTURE.gatewayRooms.block(BATCH);
    connect(0).focus(room);
    await().until(() -> FIXTURE.gatewayRooms.isBlocked(BATCH));
    int before = FIXTURE.gatewayRooms.calls(BATCH);
    for (HeadClient reader : readers) {
      reader.focus(room);
      reader.socket().send(new ClientFrame.Read(room.toString(), 2));
      reader.ping();
    }

    FIXTURE.gatewayRooms.release(BATCH);

    for (HeadClient reader : readers) {
      assertThat(markers(reader.next("head"))).contains(marker(1, 2), marker(2, 2), marker(3, 2));
    }
    assertThat(FIXTURE.gatewayRooms.calls(BATCH)).isEqualTo(before + 1);
  }

  @Test
  void shouldReadOneMemberRowForTheHeadOfALargeRoom() throws Exception {
    assertThat(memberRowsRead(createRoom(50))).isEqualTo(1 + 50);
    assertThat(memberRowsRead(createRoom(USERS.size()))).isEqualTo(1);
  }

  @Test
  void shouldSendTheHeadAfterADatabaseOutage() throws IOException {
    room = createRoom(51);
    HeadClient client = connect(1);
    int before = FIXTURE.gatewayRooms.calls(BATCH);
    FIXTURE.gatewayRooms.failOnce(SCAN);
    FIXTURE.gatewayRooms.setUnavailable(true);
    try {
      client.socket().send(new ClientFrame.Read(room.toString(), 2));
      client.focus(room);
      await().until(() -> FIXTURE.gatewayRooms.calls(BATCH) > before);
    } finally {
      FIXTURE.gatewayRooms.setUnavailable(false);
    }

    assertThat(markers(client.next("head"))).containsExactly(marker(1, 2), marker(0, 0));
  }

  @Test
  void shouldScanALargeRoomOnlyAfterATopReaderLeavesOrAPossibleLoss() throws IOException {
    room = createRoom(52);
    FIXTURE.rooms.advanceReadMarkers(List.of(marker(1, 1), marker(2, 2)));
    FIXTURE.rooms.markUnread(marker(2, 1));
    HeadClient client = connectWith(3, "focus", "head", "state");
    int before = FIXTURE.gatewayRooms.calls(SCAN);
    assertThat(markers(client.open(room))).containsExactly(marker(2, 2), marker(1, 1));
    client.socket().send(new ClientFrame.Read(room.toString(), 3));
    client.socket().await(ServerFrame.Read.class, TIMEOUT);
    assertThat(markers(client.open(room))).containsExactly(marker(3, 3), marker(2, 2));
    assertThat(FIXTURE.gatewayRooms.calls(SCAN)).isEqualTo(before + 1);

    FIXTURE.rooms.removeMember(room, USERS.get(2), Instant.now());
    assertThat(markers(client.open(room))).containsExactly(marker(3, 3), marker(1, 1));

    FIXTURE.rooms.advanceReadMarkers(List.of(marker(4, 2)));
    FIXTURE.gateway.receiver().onPossibleLoss();
    assertThat(markers(client.open(room))).containsExactly(marker(3, 3), marker(4, 2));
  }

  @Test
  void shouldNotScanALargeRoomAfterAJoinOrAfterAnotherMemberLeaves() throws IOException {
    room = createRoom(53);
    FIXTURE.rooms.advanceReadMarkers(List.of(marker(1, 1), marker(2, 2)));
    HeadClient client = connectWith(3, "focus", "head", "state");
    client.open(room);
    int before = FIXTURE.gatewayRooms.calls(SCAN);

    FIXTURE.rooms.removeMember(room, USERS.get(4), Instant.now());
    assertThat(markers(client.open(room))).containsExactly(marker(2, 2), marker(1, 1));

    FIXTURE.rooms.putMember(room, USERS.get(60), Role.MEMBER, Instant.now());
    assertThat(markers(client.open(room))).containsExactly(marker(60, 3), marker(2, 2));
    assertThat(FIXTURE.gatewayRooms.calls(SCAN)).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource({"50, 50", "51, 3", "110, 3"})
  void shouldThinReadFramesAboveFiftyMembers(int members, int frames) throws IOException {
    room = createRoom(members);
    HeadClient viewer = connect(members - 1);
    HeadClient legacy = connectWith(0);
    viewer.open(room);

    readAll(members, viewer);
    legacy.ping();

    assertThat(viewer.frames("read")).hasSize(frames);
    assertThat(legacy.frames("read")).hasSize(members);
  }

  @Test
  void shouldStopThinningWhenTheRoomShrinks() throws IOException {
    room = createRoom(51);
    HeadClient viewer = connect(49);
    viewer.open(room);
    FIXTURE.remove(room, USERS.get(50));

    readAll(50, viewer);

    assertThat(viewer.frames("read")).hasSize(50);
  }

  @Test
  void shouldMergeDeferredChangesAndSendThemBeforeTheHead() throws IOException {
    HeadClient legacy = connectWith(0, "focus");
    HeadClient elsewhere = connect(1);
    HeadClient viewer = connect(2);
    viewer.open(room);
    change(3, 1, new Change.React("👍", true), viewer, legacy);
    change(3, 2, new Change.React("👍", true), viewer, legacy);
    change(3, 1, new Change.React("🌲", true), viewer, legacy);

    elsewhere.open(room);
    elsewhere.open(room);

    assertThat(elsewhere.writes()).containsExactly("changes head", "head");
    assertThat(changes(elsewhere)).containsExactly("0-3 [2, 1]");
    assertThat(changes(viewer))
        .containsExactly("0-1 [1]", "1-2 [2]", "2-3 [1]")
        .isEqualTo(changes(legacy));
  }

  @Test
  void shouldNotLetTheHeadOvertakeChangesThatAreBeingRead() throws IOException {
    RoomId other = createRoom(2);
    HeadClient client = connect(1);
    FIXTURE.gatewayChanges.block(CHANGES);
    change(0, 1, new Change.React("👍", true));
    await().until(() -> FIXTURE.gatewayChanges.isBlocked(CHANGES));

    client.focus(room);
    client.focus(room, other);
    JsonNode first = client.next("head");
    FIXTURE.gatewayChanges.release(CHANGES);
    JsonNode second = client.next("head");

    assertThat(first.get("room_id").asLong()).isEqualTo(other.value());
    assertThat(second.get("last_rev").asLong()).isEqualTo(1);
    assertThat(String.join(" ", client.writes())).isEqualTo("head changes head");
  }

  @Test
  void shouldReleaseOldChangesWithTheNextFrameOrHeartbeat() throws IOException {
    HeadClient pinging = connect(1);
    HeadClient silent = connect(2);
    change(0, 1, new Change.React("👍", true), connect(0));

    tick(RoomInternals.MAX_BACKLOG_TICKS);
    pinging.ping();
    assertThat(pinging.writes()).containsExactly("changes pong");
    assertThat(silent.writes()).isEmpty();

    tick(GatewayFixture.SLOW_HEARTBEAT_TICKS);
    silent.next("changes");
  }

  @Test
  void shouldNotHoldBackLiveEventsBehindDeferredChanges() throws IOException {
    HeadClient actor = connect(0);
    HeadClient watcher = connect(1);
    change(0, 1, new Change.React("👍", true), actor);
    tick(RoomInternals.MAX_BACKLOG_TICKS);

    watcher.socket().sendText("{\"type\":\"watch\",\"room_ids\":[\"" + room + "\"]}");

    watcher.next("event");
    assertThat(watcher.writes()).startsWith("changes", "event");
  }

  @Test
  void shouldServeBothKindsOfConnectionsAfterOthersLeave() throws IOException {
    connectWith(0);
    HeadClient removed = connect(1);
    HeadClient legacy = connectWith(2);
    HeadClient elsewhere = connect(3);
    change(0, 1, new Change.React("👍", true), legacy);
    FIXTURE.remove(room, USERS.get(1));
    change(0, 2, new Change.React("👍", true), legacy);

    tick(RoomInternals.MAX_BACKLOG_TICKS);
    removed.ping();
    elsewhere.ping();

    assertThat(changes(removed)).isEmpty();
    assertThat(changes(elsewhere)).containsExactly("0-2 [1, 2]");
  }

  @Test
  void shouldNotHideAnOwnReactionFromBeforeTheConnection() throws IOException {
    HeadClient viewer = connect(0);
    viewer.open(room);
    change(1, 1, new Change.React("👍", true), viewer);
    HeadClient reconnected = connect(1);
    change(2, 1, new Change.React("👍", true), viewer);

    reconnected.open(room);

    assertThat(changes(reconnected)).containsExactly("1-2 [1]");
  }

  @Test
  void shouldNotDeferEditsDeletionsOrOwnReactions() throws IOException {
    HeadClient legacy = connectWith(0);
    HeadClient elsewhere = connect(1);

    change(2, 1, new Change.React("👍", true), legacy);
    change(0, 2, new Change.Edit("edited", null), legacy, elsewhere);
    change(2, 2, new Change.React("👍", true), legacy);
    change(0, 2, new Change.Delete(), legacy, elsewhere);
    change(2, 3, new Change.React("👍", true), legacy);
    change(1, 1, new Change.React("👍", true), legacy, elsewhere);

    assertThat(changes(elsewhere)).containsExactly("0-2 [1, 2]", "2-4 [2]", "4-5 [3]", "5-6 [1]");
    assertThat(elsewhere.frames("changes").getLast().at("/messages/0/reactions/0/mine").asBoolean())
        .isTrue();
  }

  @Test
  void shouldReleaseAFullBacklogWithoutAGap() throws IOException {
    IntStream.range(0, 12).forEach(_ -> append(room, "x".repeat(3_900)));
    HeadClient actor = connect(0);
    HeadClient elsewhere = connect(1);
    for (int seq = 4; seq < 16; seq++) {
      change(0, seq, new Change.React("👍", true), actor);
    }

    elsewhere.open(room);

    long rev = 0;
    for (JsonNode frame : elsewhere.frames("changes")) {
      assertThat(frame.toString()).hasSizeLessThan(32 * 1024);
      assertThat(frame.get("after_rev").asLong()).isEqualTo(rev);
      rev += frame.get("messages").size();
    }
    assertThat(rev).isEqualTo(12);
  }

  @Test
  void shouldBoundTheFramesPerViewerWhenAllReadAndReact() throws IOException {
    room = createRoom(USERS.size());
    for (int user = 0; user < USERS.size(); user++) {
      connect(user).focus(room);
    }
    clients.forEach(client -> client.next("head"));

    readAll(USERS.size(), clients.getLast());
    for (int user = 0; user < USERS.size(); user++) {
      change(user, 3, new Change.React("👍", true), clients.get(user));
    }
    FIXTURE.tick();

    for (HeadClient client : clients) {
      client.ping();
      assertThat(client.frames("read")).hasSizeBetween(2, 3);
      assertThat(client.frames("changes")).hasSizeBetween(2, 3);
      assertThat(client.frames("changes").getLast().at("/messages/0/reactions/0/count").asInt())
          .isEqualTo(USERS.size());
      assertThat(client.writes()).hasSizeLessThanOrEqualTo(6);
    }
  }

  @Test
  void shouldSendAuthorsAndTakeTurnsInACrowdedRoom() throws IOException {
    List<UserId> crowd = FIXTURE.users(RoomInternals.MAX_UNCROWDED + 1);
    room = FIXTURE.group(Stream.concat(Stream.of(USERS.getFirst()), crowd.stream()).toList());
    HeadClient legacy = connectWith(0, "focus");
    List<HeadClient> viewers = new ArrayList<>();
    for (UserId user : crowd) {
      clients.add(HeadClient.connect(FIXTURE, user, "focus", "head"));
      viewers.add(clients.getLast());
      viewers.getLast().focus(room);
    }
    viewers.forEach(viewer -> viewer.next("head"));
    HeadClient viewer = viewers.getFirst();

    post(1, viewer, legacy);
    assertThat(viewer.writes()).endsWith("people message");
    assertThat(viewer.frames("people").getLast().at("/users/0/user_id").asLong())
        .isEqualTo(USERS.getFirst().value());
    assertThat(legacy.frames("people")).isEmpty();

    change(0, 1, new Change.React("👍", true), legacy);
    assertThat(countUpdatedAfterTick(viewers)).isBetween(1, RoomInternals.OBSERVERS_PER_TICK);
    assertThat(countUpdatedAfterTick(viewers)).isEqualTo(viewers.size());

    // A connection that replaces another one must not count twice.
    clients.add(HeadClient.connect(FIXTURE, crowd.getLast(), "focus", "head"));
    FIXTURE.remove(room, crowd.getLast());
    post(2, viewer);
    assertThat(viewer.frames("people")).hasSize(1);
  }

  private void post(long seq, HeadClient... recipients) {
    append(room, "announcement");
    FIXTURE.delivery.publishMessages(FIXTURE.messages.readRange(room, seq, seq, 1), Instant.now());
    Stream.of(recipients).forEach(client -> client.socket().await(ServerFrame.Live.class, TIMEOUT));
  }

  private static int countUpdatedAfterTick(List<HeadClient> viewers) throws IOException {
    FIXTURE.tick();
    int updated = 0;
    for (HeadClient viewer : viewers) {
      viewer.ping();
      updated += viewer.frames("changes").size();
    }
    return updated;
  }

  /** Creates a room of the first users, with three messages of user 0. */
  private static RoomId createRoom(int members) {
    RoomId created = FIXTURE.group(USERS.subList(0, members));
    Stream.of("one", "two", "three").forEach(content -> append(created, content));
    return created;
  }

  private static void append(RoomId room, String content) {
    FIXTURE.messages.append(
        List.of(new DraftBuilder(room, USERS.getFirst(), content, Instant.now()).build()));
  }

  private HeadClient connect(int user) throws IOException {
    return connectWith(user, "focus", "head");
  }

  private HeadClient connectWith(int user, String... features) throws IOException {
    clients.add(HeadClient.connect(FIXTURE, USERS.get(user), features));
    return clients.getLast();
  }

  /** Returns the number of rows that the plan of one head takes from {@code room_members}. */
  private static long memberRowsRead(RoomId room) throws IOException, ClassNotFoundException {
    Sql sql = Sql.of(Class.forName("io.kodama.core.room.RoomPositionStore"), "find_opened_rooms");
    String plan =
        FIXTURE
            .database
            .query(
                new Sql(sql.name(), "EXPLAIN (ANALYZE, FORMAT JSON) " + sql.text(), sql.indexes()))
            .setLongs("opened_rooms", List.of(room), RoomId::value)
            .setLongs("members", USERS.subList(0, 1), UserId::value)
            .set("max_markers", OpenedRoom.MAX_READ_MARKERS)
            .single(row -> row.getString(1));
    return new ObjectMapper()
        .readTree(plan).findParents("Relation Name").stream()
            .filter(scan -> scan.get("Relation Name").asText().equals("room_members"))
            .mapToLong(scan -> scan.get("Actual Rows").asLong())
            .sum();
  }

  private static void tick(int times) {
    IntStream.range(0, times).forEach(_ -> FIXTURE.tick());
  }

  /** Signals that the first users have read the room, and waits for the last one's own frame. */
  private void readAll(int readers, HeadClient last) {
    USERS
        .subList(0, readers)
        .forEach(user -> FIXTURE.delivery.publishSignal(new RoomSignal.ReadMoved(room, user, 3)));
    last.socket()
        .await(
            new ServerFrame.Read(room.toString(), USERS.get(readers - 1).toString(), 3)::equals,
            TIMEOUT);
  }

  private long store(int user, long seq, Change change) {
    var request =
        new ChangeRequest(room, seq, USERS.get(user), change, false, Instant.EPOCH, Instant.now());
    Outcome outcome =
        new PostgresMessageChangeStore(FIXTURE.database).apply(List.of(request)).getFirst();
    return ((Outcome.Done) outcome).message().revision().rev();
  }

  /** Stores and publishes a change, and waits until the recipients have it. */
  private void change(int user, long seq, Change change, HeadClient... recipients) {
    FIXTURE.delivery.publishSignal(new RoomSignal.MessagesChanged(room, store(user, seq, change)));
    Stream.of(recipients).forEach(client -> client.next("changes"));
  }

  /** Returns the revisions and the sequence numbers of each {@code changes} frame. */
  private static List<String> changes(HeadClient client) {
    return client.frames("changes").stream()
        .map(
            frame ->
                frame.get("after_rev") + "-" + frame.get("rev") + " " + frame.findValues("seq"))
        .toList();
  }

  private ReadMarker marker(int user, long seq) {
    return new ReadMarker(room, USERS.get(user), seq);
  }

  private List<ReadMarker> markers(JsonNode head) {
    return StreamSupport.stream(head.get("read_markers").spliterator(), false)
        .map(
            one ->
                new ReadMarker(
                    room, new UserId(one.get("user_id").asLong()), one.get("seq").asLong()))
        .toList();
  }
}
