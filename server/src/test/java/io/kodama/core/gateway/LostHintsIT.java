package io.kodama.core.gateway;

import static io.kodama.core.gateway.GatewayFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.core.auth.AccessTokens;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange;
import io.kodama.core.gateway.rooms.LoopShard;
import io.kodama.core.rules.SlowModeTracker;
import io.kodama.model.DraftBuilder;
import io.kodama.model.MessageKey;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.jobs.TestJobs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Changes the database without publishing a hint, as a crashed server or the CLI does, and checks
 * what connected clients receive. The test runs the jobs.
 */
@Tag("system")
class LostHintsIT {

  private static final Logger DRIVER = Logger.getLogger("org.postgresql.core.v3.QueryExecutorImpl");
  private static final GatewayFixture FIXTURE =
      new GatewayFixture(GatewayFixture.withMaxConnections(600));
  private static final List<ScheduledJob> JOBS = FIXTURE.jobs.all();

  private final List<RawConnection> connections = new ArrayList<>();
  private final UserId ann = FIXTURE.user();
  private final UserId bob = FIXTURE.user();
  private final RoomId room = FIXTURE.group(List.of(ann, bob));
  private RawConnection annSocket;
  private RawConnection bobSocket;

  @BeforeAll
  static void stopJobs() {
    FIXTURE.jobs.close();
  }

  @BeforeEach
  void connectBoth() throws IOException {
    post(room, "one");
    post(room, "two");
    reconcile();
    annSocket = connect(ann);
    bobSocket = connect(bob);
  }

  @AfterEach
  void disconnect() {
    connections.forEach(RawConnection::close);
  }

  @AfterAll
  static void close() {
    FIXTURE.close();
  }

  @Test
  void shouldDeliverANewRoomAndTheMessagesSinceJoining() throws IOException {
    RoomId other = FIXTURE.group(List.of(ann));
    post(other, "before");
    FIXTURE.rooms.putMember(other, bob, Role.MEMBER, Instant.now());
    post(other, "first");
    post(other, "second");

    reconcile();
    awaitText(bobSocket, "second");
    bobSocket.send(GatewayFixture.send(other, "third"));
    awaitText(bobSocket, "third");

    assertThat(frames(bobSocket, "room"))
        .singleElement()
        .asString()
        .contains("added", "'last_seq':1");
    assertThat(frames(bobSocket, "message"))
        .extracting(frame -> frame.replaceAll(".*'content':'(\\w+)'.*", "$1"))
        .containsExactly("first", "second", "third");
  }

  @ParameterizedTest
  @ValueSource(ints = {-600, 600})
  void shouldApplyARemovalAndAReturnWithClockSkew(int seconds) {
    FIXTURE.rooms.removeMember(room, bob, Instant.now().plusSeconds(seconds));
    reconcile();
    assertThat(frames(bobSocket, "room")).singleElement().asString().contains("removed");

    FIXTURE.rooms.putMember(room, bob, Role.MEMBER, Instant.now().plusSeconds(seconds));
    reconcile();
    awaitText(bobSocket, "added");
  }

  @Test
  void shouldNotInterruptAMemberWhoHasAlreadyReturned() {
    FIXTURE.rooms.removeMember(room, bob, Instant.now());
    FIXTURE.rooms.putMember(room, bob, Role.MEMBER, Instant.now());
    reconcile();

    assertThat(frames(bobSocket, "room")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {-600, 600})
  void shouldApplyALateCommitWithClockSkew(int seconds) {
    String session = FIXTURE.signIn(bob);
    String token = FIXTURE.token(ann);
    execute("UPDATE users SET is_admin = true WHERE user_id = $ann");
    String time = "now() + interval '%d s'".formatted(seconds);

    FIXTURE.database.transact(
        "commit late",
        connection -> {
          for (String statement :
              List.of(
                  "SET LOCAL idle_in_transaction_session_timeout = 0",
                  "UPDATE room_members SET left_at = $time WHERE user_id = $bob",
                  "UPDATE refresh_families SET revoked_at = $time WHERE user_id = $bob",
                  "UPDATE users SET deactivated = true, display_name = 'Late' WHERE user_id = $ann",
                  "UPDATE users SET standing_at = $time, shown_at = $time WHERE user_id = $ann")) {
            sql(statement.replace("$time", time)).on(connection).run();
          }
          FIXTURE.user(); // A later transaction commits first.
          reconcile();
          return true;
        });
    reconcile();

    assertThat(List.of(session, token))
        .noneMatch(one -> FIXTURE.tokens.verify(one) instanceof AccessTokens.Verified.Valid);
    assertThat(frames(bobSocket, "room")).singleElement().asString().contains("removed");
    assertThat(frames(bobSocket, "people")).singleElement().asString().contains("Late");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          drafts        | INSERT INTO drafts (user_id, room_id, thread_seq, rev, file_ids, device_ids, write_seqs) VALUES ($bob, $room, 0, 1, '{}', '{}', '{}')
          saved         | INSERT INTO saved_messages (room_id, seq, user_id) VALUES ($room, 1, $bob)
          scheduled     | INSERT INTO scheduled_messages (room_id, user_id, client_id, send_at, due_at, body, file_ids) VALUES ($room, $bob, gen_random_uuid(), now(), now(), '{}', '{}')
          blocks        | INSERT INTO user_blocks VALUES ($bob, $ann, now())
          settings      | INSERT INTO notification_settings (user_id, notify, time_zone) VALUES ($bob, 'none', 'UTC')
          settings      | INSERT INTO notification_options (user_id, paused_until) VALUES ($bob, now())
          settings      | INSERT INTO email_recipients (user_id, enabled) VALUES ($bob, false)
          room_settings | UPDATE room_members SET notify = 'none' WHERE user_id = $bob
          mentions      | UPDATE room_members SET mention_floor = 2 WHERE user_id = $bob
          mentions      | INSERT INTO mentions (room_id, seq, user_id, message_id, via_keyword) VALUES ($room, 1, $bob, 1, true)
          views         | WITH b AS (INSERT INTO bots (user_id, rights, commands, created_at) VALUES ($ann, '{}', '[]', now())) INSERT INTO bot_views (view_id, bot_id, user_id, root_id, tab_id) VALUES ($room, $ann, $bob, $room, 'tab')
          home          | WITH b AS (INSERT INTO bots (user_id, rights, commands, created_at) VALUES ($ann, '{}', '[]', now())) INSERT INTO bot_views (view_id, bot_id, user_id, root_id, tab_id) VALUES ($room, $ann, $bob, $room, NULL)
          threads       | INSERT INTO thread_followers (user_id, room_id, thread_seq, follows, read_seq) VALUES ($bob, $room, 1, true, 1)
          """)
  void shouldReportPrivateStateOnlyToItsUser(String topic, String statement) {
    execute(statement);
    reconcile();

    assertThat(frames(bobSocket, "state")).singleElement().asString().contains("'" + topic + "'");
    assertThat(frames(annSocket, "state")).isEmpty();
  }

  @Test
  void shouldCountASlowModePostWithAnEarlierTimestamp() {
    execute("UPDATE rooms SET slow_mode_s = 3600 WHERE room_id = $room");
    FIXTURE.rules.refresh();
    execute(
        "INSERT INTO slow_mode_posts VALUES ($room, $bob, gen_random_uuid(), now(), now() - interval '10 min')");
    FIXTURE.rules.refresh();

    var next =
        new SlowModeTracker.Post(new MessageKey(room, bob, UUID.randomUUID()), Instant.now());
    assertThat(FIXTURE.rules.slowMode().tryAcquire(next, Duration.ofHours(1))).isNotNull();
  }

  @Test
  void shouldSendOnlyTheNewestMessageOfALongBacklog() {
    RoomId other = FIXTURE.group(List.of(ann, bob));
    IntStream.rangeClosed(1, 60).forEach(number -> post(other, "post" + number));
    reconcile();
    awaitText(bobSocket, "post60");

    assertThat(frames(bobSocket, "room")).singleElement().asString().contains("'last_seq':0");
    assertThat(frames(bobSocket, "message")).hasSize(1);
  }

  @Test
  void shouldTreatTooManyEntriesAsAReset() {
    execute(
        "INSERT INTO change_log (topic, ids) VALUES ('state_drafts', array_fill(1, ARRAY[250001, 3]))");
    reconcile();

    assertThat(frames(bobSocket, "state")).singleElement().asString().contains("'all'");
  }

  @Test
  void shouldReportADueReminder() {
    execute("INSERT INTO saved_messages (room_id, seq, user_id) VALUES ($room, 1, $bob)");
    execute(
        "UPDATE saved_messages SET remind_at = now(), reminded_at = now() WHERE user_id = $bob");
    reconcile();

    assertThat(frames(bobSocket, "state")).hasSize(2).asString().contains("saved", "reminders");
  }

  @Test
  void shouldReportTheLatestSidebar() {
    execute("INSERT INTO sidebars VALUES ($bob, 1, '{}')");
    execute("UPDATE sidebars SET rev = 2 WHERE user_id = $bob");
    reconcile();

    assertThat(frames(bobSocket, "sidebar")).containsExactly("{'type':'sidebar','rev':2}");
  }

  @Test
  void shouldNotReportThreadsToAFormerMember() {
    FIXTURE.remove(room, bob);
    execute("INSERT INTO thread_followers VALUES ($bob, $room, 1, true, 1)");
    reconcile();

    assertThat(frames(bobSocket, "state")).isEmpty();
  }

  @Test
  void shouldMoveTheOwnReadMarkerInBothDirections() {
    execute("UPDATE room_members SET read_seq = 2, mention_floor = 0 WHERE user_id = $bob");
    reconcile();
    execute("UPDATE room_members SET read_seq = 1 WHERE user_id = $bob");
    reconcile();

    assertThat(frames(bobSocket, "read")).singleElement().asString().contains("'seq':2");
    assertThat(frames(bobSocket, "unread"))
        .singleElement()
        .asString()
        .contains("'read_seq':1", "'unread':1");
    assertThat(frames(bobSocket, "state")).isEmpty();
    assertThat(frames(annSocket, "unread")).isEmpty();
  }

  @Test
  void shouldReportRoomSettingsAndRoles() {
    FIXTURE.rooms.rename(room, "renamed", ann, Instant.now());
    FIXTURE.rooms.putMember(room, bob, Role.ADMIN, Instant.now());
    reconcile();

    assertThat(frames(annSocket, "room")).hasSize(2).asString().contains("renamed", "'admin'");
  }

  @Test
  void shouldReportRoomDataDespiteAHintOfOtherChanges() {
    execute("UPDATE rooms SET data = '{\"state\":\"open\"}' WHERE room_id = $room");
    FIXTURE.bus.publishChange(new RoomChange.Updated(FIXTURE.rooms.find(room).orElseThrow()));
    reconcile();

    assertThat(frames(annSocket, "room")).asString().containsOnlyOnce("'data':{'state':'open'}");
  }

  @Test
  void shouldNotRepeatAHintThatArrived() {
    FIXTURE.announcedGroup(List.of(bob));
    FIXTURE.rooms.rename(room, "renamed", ann, Instant.now());
    execute(
        "UPDATE room_members SET role = 'admin', read_seq = 2, notify = 'none' WHERE user_id = $bob AND room_id = $room");
    FIXTURE.bus.publishChange(new RoomChange.Updated(FIXTURE.rooms.find(room).orElseThrow()));
    FIXTURE.bus.publishChange(new RoomChange.RoleChanged(room, bob, Role.ADMIN));
    FIXTURE.bus.publishStateChange(new StateChange(bob, StateChange.Topic.ROOM_SETTINGS, room));
    FIXTURE.bus.publishSignal(new RoomSignal.ReadMoved(room, bob, 2)).toCompletableFuture().join();
    awaitText(bobSocket, "added");
    reconcile();

    assertThat(frames(bobSocket, "room")).hasSize(3);
    assertThat(frames(bobSocket, "read")).hasSize(1);
    assertThat(frames(bobSocket, "state")).hasSize(1);
  }

  @Test
  void shouldSpendNothingOnOtherUsersAfterADetectedLoss() throws IOException {
    connectUpTo(40);
    int few = statementsAfterLoss();
    connectUpTo(400);

    assertThat(statementsAfterLoss()).isPositive().isEqualTo(few);
    assertThat(connections).allMatch(one -> frames(one, "state").isEmpty());
  }

  @Test
  void shouldCompareInBatchesAndPaceTheFramesAfterAReset() throws IOException {
    connectUpTo(520);
    String session = FIXTURE.signIn(bob);
    FIXTURE.group(List.of(ann));
    FIXTURE.rooms.removeMember(room, bob, Instant.now());
    execute("UPDATE refresh_families SET revoked_at = now() WHERE user_id = $bob");
    execute("UPDATE users SET display_name = 'Reset' WHERE user_id = $ann");
    execute("INSERT INTO sidebars VALUES ($bob, 7, '{}')");
    execute("TRUNCATE change_log");
    int before = FIXTURE.gatewayRooms.calls("listPositions");

    JOBS.forEach(TestJobs::run);

    assertThat(FIXTURE.gatewayRooms.calls("listPositions") - before).isEqualTo(2);
    assertThat(connections)
        .filteredOn(one -> !frames(one, "state").isEmpty())
        .hasSizeBetween(1, 500);
    reconcile();
    assertThat(connections)
        .allMatch(one -> frames(one, "state").equals(List.of("{'type':'state','changed':'all'}")));
    awaitText(annSocket, "added");
    assertThat(frames(bobSocket, "room|people|sidebar"))
        .asString()
        .contains("removed", "Reset", "'rev':7");
    assertThat(FIXTURE.tokens.verify(session)).isNotInstanceOf(AccessTokens.Verified.Valid.class);
  }

  @Test
  void shouldLogABulkChangeAsOneRowAndQueryOnlyConnectedUsers() {
    Sql rows = Sql.parse("SELECT FROM change_log WHERE array_length(ids, 1) = 20000");
    int idle = countStatements();

    execute(
        "INSERT INTO room_members (room_id, user_id, role, joined_at)"
            + " SELECT $room, n, 'member', now() FROM generate_series(1000001, 1020000) n");
    execute("UPDATE room_members SET left_at = now() WHERE user_id > 1000000");

    assertThat(FIXTURE.database.query(rows).all(_ -> 1)).hasSize(2);
    assertThat(countStatements()).isEqualTo(idle);
  }

  private static int statementsAfterLoss() {
    FIXTURE.gateway.receiver().onPossibleLoss();
    return countStatements();
  }

  private static int countStatements() {
    Thread test = Thread.currentThread();
    AtomicInteger statements = new AtomicInteger();
    DRIVER.setFilter(
        entry -> {
          if (Thread.currentThread().equals(test)
              && entry.getMessage().contains("FE=> Execute")
              && StackWalker.getInstance()
                  .walk(
                      stack ->
                          stack.anyMatch(frame -> frame.getClassName().endsWith("db.Query")))) {
            statements.incrementAndGet();
          }
          return false;
        });
    DRIVER.setLevel(Level.FINEST);
    try {
      reconcile();
      return statements.get();
    } finally {
      DRIVER.setLevel(null);
      DRIVER.setFilter(null);
    }
  }

  private static void reconcile() {
    JOBS.forEach(TestJobs::run);
    JOBS.forEach(TestJobs::run);
  }

  private void connectUpTo(int count) throws IOException {
    for (UserId user : FIXTURE.users(count - connections.size())) {
      connect(user);
    }
  }

  private RawConnection connect(UserId user) throws IOException {
    RawConnection connection = FIXTURE.open();
    connections.add(connection);
    connection.sendText(
        """
        {"type":"hello","token":"%s","device_id":"d","changes":true,"people":true,"features":["state","sidebar"]}\
        """
            .formatted(FIXTURE.token(user)));
    connection.await(ServerFrame.Welcome.class, TIMEOUT);
    return connection;
  }

  private void post(RoomId target, String text) {
    FIXTURE.messages.append(List.of(new DraftBuilder(target, ann, text, Instant.now()).build()));
  }

  private void execute(String statement) {
    FIXTURE.database.query(sql(statement)).update();
  }

  private Sql sql(String statement) {
    return Sql.parse(
        statement
            .replace("$ann", ann.toString())
            .replace("$bob", bob.toString())
            .replace("$room", room.toString()));
  }

  private static void awaitText(RawConnection connection, String text) {
    await().until(() -> connection.texts().stream().anyMatch(frame -> frame.contains(text)));
  }

  /** Returns the frames of these types that the gateway has queued so far, with single quotes. */
  private static List<String> frames(RawConnection connection, String types) {
    for (LoopShard shard : FIXTURE.shards()) {
      CompletableFuture.runAsync(() -> {}, shard).join();
    }
    try {
      connection.send(new ClientFrame.Ping());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    connection.await(ServerFrame.Pong.class, TIMEOUT);
    return connection.texts().stream()
        .flatMap(String::lines)
        .map(frame -> frame.replace('"', '\''))
        .filter(frame -> frame.matches("\\{'type':'(" + types + ")'.*"))
        .toList();
  }
}
