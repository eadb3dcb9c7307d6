package io.kodama.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.client.frame.Message;
import io.kodama.client.http.StubServer.RecordedRequest;
import io.kodama.client.http.StubServer.StubResponse;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests each HTTP API call against the protocol, and the mapping of error responses. */
class KodamaApiIT {

  private static final Instant TIME = Instant.parse("2026-01-02T03:04:05.678Z");
  private static final String USER =
      "{\"user_id\":\"1\",\"username\":\"alice\",\"display_name\":\"Alice\",\"admin\":true}";
  private static final String SESSION =
      "{\"user\":" + USER + ",\"access_token\":\"at\",\"refresh_token\":\"rt\",\"expires_in\":900}";
  private static final String MESSAGE =
      "{\"room_id\":\"r\",\"seq\":7,\"message_id\":\"70\",\"user_id\":\"1\",\"client_id\":\"c\","
          + "\"content\":\"木霊\",\"message_type\":\"text\",\"timestamp\":\"2026-01-02T03:04:05.678Z\"}";
  private static final String ROOM =
      "{\"room_id\":\"r\",\"room_type\":\"group\",\"name\":\"Team\",\"members_count\":3,"
          + "\"last_seq\":7,\"read_seq\":5,\"unread\":2,\"last_message\":"
          + MESSAGE
          + ",\"role\":\"owner\"}";
  private static final User ALICE = new User("1", "alice", "Alice");
  private static final Message STORED = new Message("r", 7, "70", "1", "c", "木霊", "text", TIME);
  private static final Room TEAM =
      new Room("r", RoomType.GROUP, "Team", 3, 7, 5, 2, STORED, Role.OWNER);

  private final StubServer server = new StubServer();
  private final KodamaApi api = KodamaApi.at(URI.create(server.uri() + "/")).as("secret");

  @AfterEach
  void close() {
    server.close();
  }

  // --- accounts

  @Test
  void shouldRegisterLogInRefreshAndLogOut() {
    KodamaApi open = KodamaApi.at(server.uri());
    server.respondWith(StubResponse.json(201, SESSION));
    Session session = new Session(ALICE, "at", "rt", 900, null);

    assertThat(open.register("alice", "pw", "Alice", "phone")).isEqualTo(session);
    assertLastRequest(
        "POST /api/v1/auth/register",
        "{\"username\":\"alice\",\"password\":\"pw\",\"display_name\":\"Alice\","
            + "\"device_id\":\"phone\"}");
    assertThat(open.register("alice", "pw", null)).isEqualTo(session);
    assertLastRequest("POST /api/v1/auth/register", "{\"username\":\"alice\",\"password\":\"pw\"}");
    assertThat(open.login("alice", "pw")).isEqualTo(session);
    assertLastRequest("POST /api/v1/auth/login", "{\"username\":\"alice\",\"password\":\"pw\"}");
    open.login("alice", "pw", "phone");
    assertLastRequest(
        "POST /api/v1/auth/login",
        "{\"username\":\"alice\",\"password\":\"pw\",\"device_id\":\"phone\"}");
    assertThat(open.refresh("rt0")).isEqualTo(session);
    assertLastRequest("POST /api/v1/auth/refresh", "{\"refresh_token\":\"rt0\"}");
    assertThat(server.requests()).allMatch(request -> request.authorization() == null);

    server.respondWith(new StubResponse(204, "", "", ""));
    api.logout("rt");
    assertLastRequest("POST /api/v1/auth/logout", "{\"refresh_token\":\"rt\"}");
    assertThat(session.toString()).doesNotContain("at").doesNotContain("rt");
  }

  @Test
  void shouldReturnServerAssignedDeviceId() {
    server.respondWith(
        StubResponse.json(200, SESSION.replaceFirst("\\{", "{\"device_id\":\"d1\",")));

    assertThat(api.login("alice", "pw").deviceId()).isEqualTo("d1");
  }

  @Test
  void shouldGetTokenForEachRequest() {
    AtomicInteger calls = new AtomicInteger();
    server.respondWith(StubResponse.json(200, USER));
    KodamaApi changing = api.as(() -> "t" + calls.incrementAndGet());
    changing.me();
    changing.me();

    assertThat(server.requests())
        .extracting(RecordedRequest::authorization)
        .containsExactly("Bearer t1", "Bearer t2");
  }

  @Test
  void shouldFindAndRenameUsers() {
    server.respondWith(StubResponse.json(200, USER));
    assertThat(api.me()).isEqualTo(ALICE);
    assertLastRequest("GET /api/v1/users/me", "");
    assertThat(api.rename("木霊")).isEqualTo(ALICE);
    assertLastRequest("PATCH /api/v1/users/me", "{\"display_name\":\"木霊\"}");

    server.respondWith(StubResponse.json(200, "{\"users\":[" + USER + "]}"));
    assertThat(api.findUsers("a&b é", 20)).containsExactly(ALICE);
    assertLastRequest("GET /api/v1/users?query=a%26b%20%C3%A9&limit=20", "");
    api.findUsers("al", null);
    assertLastRequest("GET /api/v1/users?query=al", "");
    assertThat(api.users(List.of("1", "2"))).containsExactly(ALICE);
    assertLastRequest("GET /api/v1/users?ids=1%2C2", "");

    server.respondWith(
        StubResponse.json(200, "{\"user_id\":\"1\",\"status\":\"offline\",\"last_seen\":null}"));
    assertThat(api.presence("1")).isEqualTo(new UserPresence("1", "offline", null));
    assertLastRequest("GET /api/v1/users/1/presence", "");
  }

  // --- rooms

  @Test
  void shouldCreateAndReadRooms() {
    server.respondWith(StubResponse.json(201, ROOM));
    assertThat(api.createGroup("Team", List.of("2", "3"))).isEqualTo(TEAM);
    assertLastRequest(
        "POST /api/v1/rooms",
        "{\"room_type\":\"group\",\"name\":\"Team\",\"member_ids\":[\"2\",\"3\"]}");
    api.createDirect("2");
    assertLastRequest("POST /api/v1/rooms", "{\"room_type\":\"direct\",\"member_ids\":[\"2\"]}");
    api.createChannel("News");
    assertLastRequest(
        "POST /api/v1/rooms", "{\"room_type\":\"channel\",\"name\":\"News\",\"member_ids\":[]}");
    assertThat(api.room("r/1")).isEqualTo(TEAM);
    assertLastRequest("GET /api/v1/rooms/r%2F1", "");
    api.renameRoom("r", "Crew");
    assertLastRequest("PATCH /api/v1/rooms/r", "{\"name\":\"Crew\"}");

    server.respondWith(
        StubResponse.json(200, "{\"rooms\":[" + ROOM + "],\"next_cursor\":\"n+1\"}"));
    assertThat(api.rooms(1, null)).isEqualTo(new RoomPage(List.of(TEAM), "n+1"));
    assertLastRequest("GET /api/v1/rooms?limit=1", "");
    api.rooms(null, "n+1");
    assertLastRequest("GET /api/v1/rooms?cursor=n%2B1", "");
    assertThat(api.channels("ne")).containsExactly(TEAM);
    assertLastRequest("GET /api/v1/channels?query=ne", "");
    api.channels(null);
    assertLastRequest("GET /api/v1/channels", "");

    server.respondWith(new StubResponse(204, "", "", ""));
    api.join("r");
    assertLastRequest("POST /api/v1/rooms/r/join", "");
    api.leave("r");
    assertLastRequest("POST /api/v1/rooms/r/leave", "");
    api.deleteRoom("r");
    assertLastRequest("DELETE /api/v1/rooms/r", "");
  }

  @Test
  void shouldReadRoomWithoutOptionalFields() {
    server.respondWith(
        StubResponse.json(
            200,
            "{\"rooms\":[{\"room_id\":\"d\",\"room_type\":\"direct\",\"name\":null,"
                + "\"members_count\":2,\"last_seq\":0,\"read_seq\":0,\"unread\":0}]}"));

    assertThat(api.rooms(null, null))
        .isEqualTo(
            new RoomPage(
                List.of(new Room("d", RoomType.DIRECT, null, 2, 0, 0, 0, null, null)), null));
  }

  @Test
  void shouldManageMembers() {
    server.respondWith(
        StubResponse.json(
            200,
            "{\"members\":[{\"user_id\":\"1\",\"username\":\"alice\",\"display_name\":null,"
                + "\"role\":\"admin\",\"joined_at\":\"2026-01-02T03:04:05.678Z\",\"read_seq\":4}]}"));
    assertThat(api.members("r", 10, "c"))
        .isEqualTo(
            new MemberPage(List.of(new Member("1", "alice", null, Role.ADMIN, TIME, 4)), null));
    assertLastRequest("GET /api/v1/rooms/r/members?limit=10&cursor=c", "");

    server.respondWith(new StubResponse(204, "", "", ""));
    api.putMember("r", "2", Role.ADMIN);
    assertLastRequest("PUT /api/v1/rooms/r/members/2", "{\"role\":\"admin\"}");
    api.removeMember("r", "2");
    assertLastRequest("DELETE /api/v1/rooms/r/members/2", "");
  }

  @Test
  void shouldManageMembershipSources() {
    server.respondWith(
        StubResponse.json(
            200,
            """
            {"members": [{"user_id": "1", "username": "alice", "role": "admin",
              "sources": [{"type": "group", "group_id": "8", "handle": "design"}]}]}
            """));
    assertThat(api.groups().membershipSources("r", "c").members().getFirst().sources())
        .containsExactly(new MembershipSourcePage.Source("group", "8", "design"));
    assertLastRequest("GET /api/v1/rooms/r/members?cursor=c", "");

    server.respondWith(new StubResponse(204, "", "", ""));
    api.groups().setDirectMembership("r", "1", true);
    assertLastRequest("PUT /api/v1/rooms/r/direct-members/1", "");
    api.groups().setDirectMembership("r", "1", false);
    assertLastRequest("DELETE /api/v1/rooms/r/direct-members/1", "");
  }

  // --- messages

  @Test
  void shouldSendAndReadMessages() {
    UUID id = UUID.fromString("6f0e8a52-6a5c-4a3e-9c49-0d1d3c6a2f11");
    server.respondWith(
        StubResponse.json(
            202,
            "{\"client_id\":\""
                + id
                + "\",\"status\":\"accepted\",\"timestamp\":\"2026-01-02T03:04:05.678Z\"}"));
    assertThat(api.send("r", id, "木霊")).isEqualTo(new Accepted(id.toString(), "accepted", TIME));
    assertLastRequest(
        "POST /api/v1/rooms/r/messages", "{\"client_id\":\"" + id + "\",\"content\":\"木霊\"}");
    api.send("r", id, "x", "image");
    assertLastRequest(
        "POST /api/v1/rooms/r/messages",
        "{\"client_id\":\"" + id + "\",\"content\":\"x\",\"message_type\":\"image\"}");

    server.respondWith(
        StubResponse.json(200, "{\"messages\":[" + MESSAGE + "],\"has_more\":true}"));
    assertThat(api.messages("r", 6L, null, 10)).isEqualTo(new MessagePage(List.of(STORED), true));
    assertLastRequest("GET /api/v1/rooms/r/messages?after_seq=6&limit=10", "");
    api.messages("r", null, 9L, null);
    assertLastRequest("GET /api/v1/rooms/r/messages?before_seq=9", "");
    api.messages("r", null, null, null);
    assertLastRequest("GET /api/v1/rooms/r/messages", "");

    server.respondWith(new StubResponse(204, "", "", ""));
    api.markRead("r", 7);
    assertLastRequest("POST /api/v1/rooms/r/read", "{\"seq\":7}");
  }

  @Test
  void shouldReadAndWriteDeviceCursors() {
    server.respondWith(
        StubResponse.json(
            200, "{\"rooms\":[{\"room_id\":\"r\",\"cur_max_seq\":5,\"last_seq\":7}]}"));
    assertThat(api.cursors("my phone")).containsExactly(new DeviceCursor("r", 5, 7));
    assertLastRequest("GET /api/v1/sync?device_id=my%20phone", "");

    server.respondWith(new StubResponse(204, "", "", ""));
    api.putCursors("phone", Map.of("r", 6L));
    assertLastRequest("PUT /api/v1/sync", "{\"device_id\":\"phone\",\"cursors\":{\"r\":6}}");
  }

  // --- administration

  @Test
  void shouldCallAdminEndpoints() {
    server.respondWith(
        StubResponse.json(
            200,
            "{\"service\":\"kodama\",\"version\":\"1\",\"total_messages\":9,\"active_rooms\":2,"
                + "\"online_users\":3,\"connections\":4,\"timestamp\":\"2026-01-02T03:04:05.678Z\"}"));
    assertThat(api.stats()).isEqualTo(new Stats("kodama", "1", 9, 2, 3, 4, TIME));
    assertLastRequest("GET /api/v1/stats", "");

    server.respondWith(
        StubResponse.json(201, "{\"users\":[{\"user_id\":\"1\",\"username\":\"alice\"}]}"));
    assertThat(api.admin().createUsers(List.of(new NewUser("alice", null))))
        .containsExactly(new User("1", "alice", null));
    assertLastRequest("POST /api/v1/admin/users", "{\"users\":[{\"username\":\"alice\"}]}");

    server.respondWith(
        StubResponse.json(200, "{\"tokens\":[{\"user_id\":\"1\",\"access_token\":\"at\"}]}"));
    assertThat(api.admin().createTokens(List.of("1"), Duration.ofMinutes(5)))
        .containsExactly(new UserToken("1", "at"));
    assertLastRequest("POST /api/v1/admin/tokens", "{\"user_ids\":[\"1\"],\"expires_in\":300}");
    assertThat(api.admin().createTokens(List.of("1"), null).toString()).doesNotContain("at");
    assertLastRequest("POST /api/v1/admin/tokens", "{\"user_ids\":[\"1\"]}");

    server.respondWith(
        StubResponse.json(201, "{\"rooms\":[{\"room_id\":\"r\"},{\"room_id\":\"s\"}]}"));
    assertThat(api.admin().createRooms(List.of(new NewRoom(RoomType.CHANNEL, "N", List.of("1")))))
        .containsExactly("r", "s");
    assertLastRequest(
        "POST /api/v1/admin/rooms",
        "{\"rooms\":[{\"room_type\":\"channel\",\"name\":\"N\",\"member_ids\":[\"1\"]}]}");
  }

  @Test
  void shouldReportReadiness() {
    assertThat(api.ready()).isTrue();
    assertLastRequest("GET /health/ready", "");
    server.respondWith(new StubResponse(503, "text/plain", "database", ""));
    assertThat(api.ready()).isFalse();
    server.close();
    assertThat(api.ready()).isFalse();
  }

  // --- errors

  @ParameterizedTest
  @CsvSource({
    "401,unauthenticated,",
    "403,not_allowed,",
    "404,not_found,",
    "409,username_taken,",
    "413,too_large,",
    "422,invalid,",
    "429,rate_limited,3",
    "503,busy,17"
  })
  void shouldMapProblemDocumentToException(int status, String code, Integer retryAfter) {
    server.respondWith(
        StubResponse.problem(status, code, retryAfter == null ? "" : retryAfter.toString()));
    ProblemException problem = problem();

    assertThat(problem.status()).isEqualTo(status);
    assertThat(problem.code()).isEqualTo(code);
    assertThat(problem.detail()).isEqualTo("what is wrong");
    assertThat(problem.retryAfter())
        .isEqualTo(retryAfter == null ? null : Duration.ofSeconds(retryAfter));
    assertThat(problem).hasMessage(status + " " + code + ": what is wrong");
  }

  @Test
  void shouldReportErrorWithoutProblemDocument() {
    server.respondWith(
        new StubResponse(502, "text/html", "<h1>Bad gateway</h1>", "Wed, 21 Oct 2026"));
    ProblemException problem = problem();
    assertThat(problem.status()).isEqualTo(502);
    assertThat(problem.code()).isEmpty();
    assertThat(problem.detail()).contains("Bad gateway");
    assertThat(problem.retryAfter()).isNull();

    server.respondWith(new StubResponse(500, "application/problem+json", "{\"status\":", ""));
    assertThat(problem().detail()).contains("unreadable");
    server.respondWith(new StubResponse(500, "application/json", "{\"title\":\"Oops\"}", ""));
    assertThat(problem().detail()).isEqualTo("Oops");
  }

  @Test
  void shouldReportUnparseableResponse() {
    server.respondWith(StubResponse.json(200, "<html>"));

    assertThat(problem().status()).isEqualTo(200);
  }

  @Test
  void shouldReportUnreachableServer() {
    server.close();

    assertThatThrownBy(api::me)
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageContaining("/api/v1/users/me");
  }

  @Test
  void shouldPreserveInterruptFlag() {
    Thread.currentThread().interrupt();

    assertThatThrownBy(api::me).isInstanceOf(UncheckedIOException.class);
    assertThat(Thread.interrupted()).isTrue();
  }

  private ProblemException problem() {
    return catchThrowableOfType(ProblemException.class, api::me);
  }

  private void assertLastRequest(String target, String body) {
    RecordedRequest last = server.requests().getLast();
    assertThat(last.target()).isEqualTo(target);
    try {
      assertThat(last.body()).isEqualTo(new ObjectMapper().readTree(body));
    } catch (JsonProcessingException e) {
      throw new AssertionError(e);
    }
  }
}
