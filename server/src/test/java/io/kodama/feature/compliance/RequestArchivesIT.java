package io.kodama.feature.compliance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that holds and the personal archive cover the responses to another user's requests. */
class RequestArchivesIT {
  private static final String APPROVED = "zqxapprovedk";
  private static final String DONE = "zqxdonek";
  private static final String OPEN = "zqxopenk";

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser owner = api.createUser();
  private final ApiUser author = api.createUser();
  private final ApiUser assignee = api.createUser();
  private final RoomId room = api.createGroup(owner, author, assignee);
  private final List<String> holds = new ArrayList<>();

  enum Removal {
    MESSAGES,
    RETENTION,
    ROOM,
    AUTHOR
  }

  @BeforeEach
  void respondToRequests() {
    ApiFixture.sendMessages(author, room, 3);
    request(1, "approval", APPROVED);
    request(2, "task", DONE);
    request(3, "task", OPEN);
    respond(1, "approved", APPROVED);
    respond(2, "done", DONE);
  }

  @AfterEach
  void releaseHolds() {
    List.copyOf(holds).forEach(this::release);
  }

  private String message(int seq) {
    return "/rooms/" + room + "/messages/" + seq;
  }

  private void request(int seq, String kind, String content) {
    author.patch(message(seq), Map.of("content", content));
    author.put(
        message(seq) + "/request", Map.of("kind", kind, "assignee_ids", List.of(assignee.id())));
  }

  private void respond(int seq, String status, String content) {
    Map<String, String> body = Map.of("status", status, "content", content);
    assertThat(assignee.put(message(seq) + "/request/response", body).status()).isEqualTo(200);
  }

  private String hold(ApiUser user) {
    Map<String, String> body = Map.of("user_id", user.id(), "reason", "Case");
    holds.add("/admin/holds/" + api.admin().post("/admin/holds", body).text("hold_id"));
    return holds.getLast();
  }

  private void release(String hold) {
    holds.remove(hold);
    api.admin().delete(hold);
    while (api.database.transact("sweep", LegalHoldStore::sweep)) {}
  }

  private JsonNode held(String hold, String file) {
    return DownloadedArchive.download(api.admin(), hold + "/archive").json(file);
  }

  @Test
  void shouldExportOwnResponsesWithoutTheRequestersText() {
    JsonNode responses =
        DownloadedArchive.download(assignee, "/users/me/archive").json("request-responses.json");

    assertThat(responses.findValuesAsText("status")).containsExactly("approved", "done");
    assertThat(responses.findValuesAsText("responded_at")).hasSize(2).doesNotContain("null");
    assertThat(responses.toString()).doesNotContain(APPROVED, DONE);
    assertThat(
            DownloadedArchive.download(author, "/users/me/archive").json("request-responses.json"))
        .isEmpty();
  }

  @Test
  void shouldNotExportTheStateOfARequestToAFormerMember() {
    assertThat(owner.delete("/rooms/" + room + "/members/" + author.id()).status()).isEqualTo(204);

    JsonNode messages =
        DownloadedArchive.download(author, "/users/me/archive").json("messages.json");

    assertThat(messages.findValuesAsText("content")).containsExactly(APPROVED, DONE, OPEN);
    assertThat(messages.findValues("request")).isEmpty();
  }

  @Test
  void shouldListAnsweredRequestsWithTheNameOfADeletedRequester() {
    String hold = hold(assignee);

    api.admin().delete("/admin/users/" + author.id() + "?messages=keep");

    assertThat(held(hold, "requests.json").findValuesAsText("content"))
        .containsExactly(APPROVED, DONE);
    assertThat(held(hold, "people.json").findValuesAsText("username")).contains(author.username());
  }

  @ParameterizedTest
  @EnumSource
  void shouldHoldAnsweredRequests(Removal removal) {
    String hold = hold(assignee);

    switch (removal) {
      case MESSAGES -> List.of(1, 2, 3).forEach(seq -> author.delete(message(seq)));
      case RETENTION ->
          new PostgresRetentionStore(api.database)
              .expire(room, 1, Instant.now().plus(Duration.ofDays(2)));
      case ROOM -> owner.delete("/rooms/" + room);
      case AUTHOR -> api.admin().delete("/admin/users/" + author.id() + "?messages=delete");
    }

    JsonNode earlier = held(hold, "earlier.json");
    assertThat(earlier.findValuesAsText("content")).containsExactlyInAnyOrder(APPROVED, DONE);
    assertThat(earlier.findValuesAsText("status")).contains("approved", "done");
  }

  @Test
  void shouldHoldAReopenedTaskUntilTheAssigneesHoldIsReleased() {
    String hold = hold(assignee);
    String authorsHold = hold(author);
    respond(2, "open", DONE);

    release(authorsHold);
    assertThat(held(hold, "earlier.json").findValuesAsText("content")).containsExactly(DONE);

    release(hold);
    assertThat(held(hold(author), "earlier.json")).isEmpty();
  }
}
