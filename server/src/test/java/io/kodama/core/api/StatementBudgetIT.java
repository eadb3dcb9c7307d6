package io.kodama.core.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.Outcome;
import io.kodama.core.store.postgres.PostgresMessageChangeStore;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/**
 * Counts the SQL statements of the requests that the web app makes all day. Each statement is a
 * database round trip, so raise a number only after measuring with {@code ./kodama bench workday}.
 */
class StatementBudgetIT {

  private static final String THREAD_NAME = "counted-request";
  private static final Logger QUERY_LOG = (Logger) LoggerFactory.getLogger(Query.class);
  private static final List<String> STATEMENTS = new CopyOnWriteArrayList<>();

  private static final AppenderBase<ILoggingEvent> RECORDER =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          if (event.getThreadName().equals(THREAD_NAME)) {
            STATEMENTS.add(event.getFormattedMessage());
          }
        }
      };

  private static List<ApiUser> users;
  private static ApiUser reader;
  private static RoomId room;

  @BeforeAll
  static void createTeam() {
    ApiFixture api = ApiFixture.shared();
    users = api.createUsers(4);
    ApiUser owner = users.getFirst();
    room = api.createGroup(owner, users.get(1), users.get(2), users.get(3));
    ApiFixture.sendMessages(owner, room, 5);
    for (ApiUser peer : users.subList(0, 3)) {
      ApiFixture.sendMessages(peer, api.createDirectRoom(peer, users.getLast()), 1);
    }
    await().until(() -> api.rooms.find(room).orElseThrow().lastSeq() == 5);
    ValidatingApiClient counted =
        api.serveWith(
            options -> options.handlerThreads = Thread.ofVirtual().name(THREAD_NAME)::start);
    reader = users.getLast().withClient(counted);

    RECORDER.start();
    QUERY_LOG.setAdditive(false);
    QUERY_LOG.addAppender(RECORDER);
    QUERY_LOG.setLevel(Level.TRACE);
  }

  @AfterAll
  static void stopRecording() {
    QUERY_LOG.setLevel(null);
    QUERY_LOG.detachAppender(RECORDER);
    QUERY_LOG.setAdditive(true);
  }

  @ParameterizedTest(name = "GET {0}")
  @CsvSource({
    "/rooms/ROOM/messages, 2",
    "/rooms/ROOM/messages?after_seq=2, 2",
    "/rooms/ROOM/messages?before_seq=4, 2",
    "/rooms/ROOM/messages?thread_seq=1, 2",
    "/rooms/ROOM/messages/1, 2",
    "/rooms/ROOM/members, 2",
    "/rooms/ROOM/pins, 2",
    "/rooms/ROOM/events, 2",
    "/threads, 1",
    "/threads?room_id=ROOM, 1",
    "/mentions, 1",
    "/saved, 1",
    "/users/me, 1",
    "'/users/me/state?include=self,notifications,sidebar,threads,mentions,saved,blocks,groups,scheduled,drafts,requests', 11",
    "'/rooms/ROOM/messages?limit=7&include=members,pins,events,authors,pins', 5",
    "/profile-changes, 1",
    "/users?ids=USERS, 1",
  })
  void shouldRunTheBudgetedNumberOfStatements(String path, int budget) {
    String ids = users.stream().map(ApiUser::id).collect(Collectors.joining(","));
    outdateCaches();
    STATEMENTS.clear();

    int status = reader.get(path.replace("ROOM", room.toString()).replace("USERS", ids)).status();

    assertThat(status).isEqualTo(200);
    assertThat(STATEMENTS).hasSize(budget);
  }

  private static void outdateCaches() {
    ApiFixture.shared()
        .database
        .write(
            Sql.parse(
                "UPDATE rooms SET last_rev = last_rev + 1, state_rev = state_rev + 1 WHERE room_id = "
                    + room))
        .update();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/pins", "/events"})
  void shouldCheckOnlyTheMembershipForACachedList(String list) {
    statementsOf(reader, "/rooms/" + room + list);

    assertThat(statementsOf(reader, "/rooms/" + room + list)).hasSize(1);
  }

  @ParameterizedTest(name = "GET messages?{0}")
  @CsvSource({
    "limit=50, 2",
    "in_room=true, 2",
    "thread_seq=1, 2",
    "before_seq=4, 1",
    "after_seq=0&limit=2, 1",
    "around_seq=1&limit=2, 1",
  })
  void shouldCheckOnlyTheMembershipForACachedPage(String query, int afterNewMessage) {
    ApiFixture api = ApiFixture.shared();
    List<ApiUser> members = api.createUsers(3);
    ApiUser author = members.getFirst();
    RoomId cached = api.createGroup(author, members.get(1), members.get(2));
    String messages = "/rooms/" + cached + "/messages";
    String page = messages + "?" + query;
    ApiFixture.sendMessages(author, cached, 4);
    assertThat(api.client.call(author.token(), "PUT", messages + "/1/reactions/ok").status())
        .isBetween(200, 204);
    statementsOf(author, page);
    statementsOf(members.get(1), page);

    assertThat(members).allSatisfy(member -> assertThat(statementsOf(member, page)).hasSize(1));
    ApiFixture.sendMessages(author, cached, 1);
    assertThat(statementsOf(author, page)).hasSize(afterNewMessage);
  }

  @ParameterizedTest(name = "GET {0}")
  @CsvSource({"/rooms", "/rooms/ROOM"})
  void shouldReadALastMessageOnceForAllMembers(String template) {
    ApiFixture api = ApiFixture.shared();
    ApiUser author = api.createUser();
    ApiUser member = api.createUser();
    RoomId group = api.createGroup(author, member);
    ApiFixture.sendMessages(author, api.createDirectRoom(author, member), 1);
    String path = template.replace("ROOM", group.toString());

    for (int round = 0; round < 2; round++) {
      ApiFixture.sendMessages(author, group, 1);
      assertThat(statementsOf(author, path)).hasSize(2);
      assertThat(statementsOf(member, path)).hasSize(1);
    }
  }

  private static List<String> statementsOf(ApiUser user, String path) {
    STATEMENTS.clear();
    assertThat(user.withClient(reader.client()).get(path).status()).isEqualTo(200);
    return List.copyOf(STATEMENTS);
  }

  @Test
  void shouldAddNoStatementToSendingForModerationRules() {
    ApiFixture api = ApiFixture.shared();
    ApiUser admin = api.admin().withClient(reader.client());
    ApiUser sender = api.createUser().withClient(reader.client());
    ApiUser owner = users.getFirst().withClient(reader.client());
    RoomId slow = api.createGroup(owner, sender);
    assertThat(owner.patch("/rooms/" + slow, Map.of("slow_mode_s", 60)).status()).isEqualTo(200);
    assertThat(admin.patch("/admin/settings", Map.of("blocked_words", List.of("plonk"))).status())
        .isEqualTo(200);
    STATEMENTS.clear();

    ApiFixture.sendMessages(sender, slow, 1);

    assertThat(STATEMENTS).as("the membership check").hasSize(1);
  }

  @Test
  void shouldRunNoMoreStatementsForVotesAndConfirmationsThanForReactions() {
    ApiFixture api = ApiFixture.shared();
    ApiUser author = api.createUser();
    RoomId polled = api.createGroup(author);
    author.post(
        "/rooms/" + polled + "/messages",
        Map.of(
            "client_id",
            UUID.randomUUID(),
            "content",
            "?",
            "confirm",
            true,
            "poll",
            Map.of("options", List.of("a", "b"))));

    long reactions = countStatementsOfThousandUsers(polled, new Change.React("ok", true));

    assertThat(countStatementsOfThousandUsers(polled, new Change.Vote(Set.of(1))))
        .isLessThanOrEqualTo(reactions);
    assertThat(countStatementsOfThousandUsers(polled, new Change.Confirm(true)))
        .isLessThanOrEqualTo(reactions);
  }

  private static long countStatementsOfThousandUsers(RoomId polled, Change change) {
    List<ChangeRequest> requests =
        LongStream.rangeClosed(1, 1_000)
            .mapToObj(
                i ->
                    new ChangeRequest(
                        polled,
                        1,
                        new UserId(Long.MAX_VALUE - i),
                        change,
                        false,
                        Instant.EPOCH,
                        Instant.EPOCH))
            .toList();
    MessageChangeStore store = new PostgresMessageChangeStore(ApiFixture.shared().database);
    STATEMENTS.clear();
    assertThat(
            CompletableFuture.supplyAsync(
                    () -> store.apply(requests), Thread.ofVirtual().name(THREAD_NAME)::start)
                .join())
        .hasOnlyElementsOfType(Outcome.Done.class);
    assertThat(STATEMENTS).as("round trips").hasSize(2);
    return STATEMENTS.stream().mapToLong(names -> names.split(", ", -1).length).sum();
  }
}
