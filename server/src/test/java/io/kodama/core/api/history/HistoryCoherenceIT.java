package io.kodama.core.api.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.model.Reaction;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Sql;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Changes a room through one API node while another has its pages and its last message cached. API
 * nodes receive no hints, so the second node can learn of a change only from the database.
 */
class HistoryCoherenceIT {

  private static final ValidatingApiClient OTHER_NODE = ApiFixture.shared().serveWith(_ -> {});
  private static final List<String> QUERIES =
      List.of(
          "limit=50",
          "after_seq=0",
          "before_seq=101",
          "after_seq=0&before_seq=9",
          "around_seq=2",
          "in_room=true",
          "thread_seq=1");

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser owner = api.createUser();
  private final ApiUser author = api.createUser();
  private final ApiUser reader = api.createUser().withClient(OTHER_NODE);
  private final RoomId roomId = api.createGroup(owner, author, reader);
  private final String room = "/rooms/" + roomId;
  private final String message = room + "/messages/2";

  @BeforeEach
  void fillCache() {
    ApiFixture.sendMessages(owner, roomId, 1);
    reply("secret");
    assertThat(readPages(reader, 200)).allMatch(page -> page.contains("secret"));
    assertThat(reader.get("/rooms").body()).contains("secret");
  }

  private void reply(String text) {
    succeed(
        author.post(
            room + "/messages",
            Map.of(
                "client_id",
                UUID.randomUUID(),
                "content",
                text,
                "thread_seq",
                1,
                "in_room",
                true)));
  }

  private static void succeed(TestResponse response) {
    assertThat(response.status()).as(response.body()).isBetween(200, 204);
  }

  private List<String> readPages(ApiUser user, int status) {
    List<TestResponse> pages =
        QUERIES.stream().map(query -> user.get(room + "/messages?" + query)).toList();
    assertThat(pages).extracting(TestResponse::status).containsOnly(status);
    return pages.stream().map(TestResponse::body).toList();
  }

  private void assertTextIsGone(int status) {
    assertThat(readPages(reader, status)).noneMatch(page -> page.contains("secret"));
    TestResponse rooms = reader.get("/rooms");
    succeed(rooms);
    assertThat(rooms.body()).doesNotContain("secret");
  }

  @Test
  void shouldShowANewMessage() {
    reply("newest");

    assertThat(readPages(reader, 200)).allMatch(page -> page.contains("newest"));
    assertThat(reader.get("/rooms").body()).contains("newest");
  }

  @Test
  void shouldShowAnEdit() {
    succeed(author.patch(message, Map.of("content", "public")));
    assertTextIsGone(200);
  }

  @Test
  void shouldShowADeletion() {
    succeed(author.delete(message));
    assertTextIsGone(200);
  }

  @Test
  void shouldShowAnErasure() {
    succeed(api.admin().delete("/admin/users/" + author.id() + "?messages=delete"));
    assertTextIsGone(200);
  }

  @Test
  void shouldShowAnExpiry() {
    new PostgresRetentionStore(api.database)
        .expire(roomId, 1, ApiFixture.now().plus(Duration.ofDays(2)));
    assertTextIsGone(200);
  }

  @Test
  void shouldShowChangedPinsAndEvents() {
    assertThat(reader.get(room + "/pins").body()).doesNotContain("secret");
    assertThat(reader.get(room + "/events").body()).doesNotContain("New name");

    succeed(api.client.call(owner.token(), "PUT", message + "/pin"));
    succeed(owner.patch(room, Map.of("name", "New name")));

    assertThat(reader.get(room + "/pins").body()).contains("secret");
    assertThat(reader.get(room + "/events").body()).contains("New name");
  }

  @Test
  void shouldRejectARemovedMember() {
    succeed(owner.delete(room + "/members/" + reader.id()));
    assertTextIsGone(404);
  }

  @Test
  void shouldRejectABannedMember() {
    succeed(owner.put(room + "/bans/" + reader.id(), Map.of()));
    assertTextIsGone(404);
  }

  @Test
  void shouldShowEachViewerTheirOwnReactions() {
    List<ApiUser> reactors = api.createUsers(Reaction.MAX_LISTED_USERS + 1);
    for (ApiUser user : reactors) {
      succeed(owner.put(room + "/members/" + user.id(), Map.of("role", "member")));
      succeed(api.client.call(user.token(), "PUT", message + "/reactions/ok"));
    }

    for (ApiUser user : List.of(reactors.getLast(), reader, reactors.getFirst(), owner)) {
      assertThat(readPages(user.withClient(OTHER_NODE), 200))
          .allMatch(page -> page.contains("\"mine\":" + reactors.contains(user)));
    }
  }

  @Test
  @Tag("postgres-only")
  void shouldFailTheShadowReadAfterAChangeThatKeepsTheVersion() {
    api.database
        .write(
            Sql.parse(
                "/* unversioned */ UPDATE messages SET content = 'x' WHERE room_id = " + roomId))
        .update();

    for (String path : List.of(room + "/messages", "/rooms")) {
      assertThat(
              OTHER_NODE.headStatus(
                  "/api/v1" + path, ValidatingApiClient.authorization(reader.token())))
          .isEqualTo(500);
    }
  }
}
