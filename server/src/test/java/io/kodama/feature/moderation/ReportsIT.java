package io.kodama.feature.moderation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.store.Actor;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.Outcome;
import io.kodama.core.store.Right;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.model.MessageRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReportsIT extends ModerationScenario {
  private static final Map<String, String> SPAM = Map.of("reason", "spam");
  private final ApiUser admin = api.admin();
  private final ReportStore store = new ReportStore(api.database);
  private final PostgresRetentionStore retention = new PostgresRetentionStore(api.database);
  private final String message = room + "/messages/1";
  private String id;

  @BeforeEach
  void report() {
    send(ben, room, "buy now");
    id = expect(201, ann.post(message + "/report", SPAM)).text("report_id");
  }

  private ReportStore.Report stored() {
    return store.find(Long.parseLong(id)).orElseThrow();
  }

  private List<String> listed(String query) {
    return admin.get("/admin/reports" + query).fieldValues("reports", "report_id");
  }

  private static Instant inDays(int days) {
    return Instant.now().plus(Duration.ofDays(days));
  }

  @Test
  void shouldQueueCloseAndReopenReports() {
    assertThat(expect(200, ann.post(message + "/report", SPAM)).text("report_id")).isEqualTo(id);
    String second = expect(201, owner.post(message + "/report", SPAM)).text("report_id");
    long open = store.countOpen();
    expect(403, owner.get("/admin/reports"));
    assertThat(listed("")).startsWith(second, id);
    assertThat(listed("?cursor=" + admin.get("/admin/reports?limit=1").text("next_cursor")))
        .startsWith(id);

    TestResponse closed = admin.patch("/admin/reports/" + id, Map.of("state", "closed"));

    assertThat(
            Stream.of("state", "room_name", "author_id", "reporter_id", "reason").map(closed::text))
        .containsExactly("closed", "moderated", ben.id(), ann.id(), "spam");
    assertThat(listed("")).doesNotContain(id);
    assertThat(listed("?state=closed")).contains(id);
    assertThat(store.countOpen()).isEqualTo(open - 1);
    expect(200, admin.patch("/admin/reports/" + id, Map.of("state", "open")));
    assertThat(audited(id)).containsExactly("message_reported", "report_closed", "report_reopened");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldAuditTheRoomAndAuthorWithoutStoringNames(boolean isFromRelease5) {
    admin.patch("/admin/reports/" + id, Map.of("state", "closed"));
    for (var subject :
        List.of(
            Map.of("room_id", roomId.toString(), "reason", "case 1"),
            Map.of("user_id", ben.id(), "reason", "case 1"))) {
      admin.delete("/admin/holds/" + admin.post("/admin/holds", subject).text("hold_id"));
    }
    if (isFromRelease5) {
      query(
          "UPDATE audit_log SET room_ids = '{}', changes = NULL WHERE action ~ 'hold|report' AND %s = ANY (room_ids) RETURNING action"
              .formatted(roomId));
    }
    expect(204, owner.delete(room));
    expect(204, admin.delete("/admin/users/" + ben.id() + "?messages=delete"));

    for (String action :
        List.of("message_reported", "report_closed", "hold_made", "hold_released")) {
      JsonNode entry =
          admin
              .get("/admin/audit?action=" + action)
              .json()
              .get("entries")
              .valueStream()
              .filter(one -> List.of(id, roomId.toString()).contains(one.get("target").asText()))
              .findFirst()
              .orElseThrow();
      assertThat(entry.at("/rooms/0/name").asText()).as(action).isEqualTo("moderated");
      if (action.contains("report")) {
        assertThat(entry.get("changes").findValuesAsText("after")).containsExactly(ben.id(), "1");
      }
    }
    assertThat(admin.get("/admin/audit?limit=200").body())
        .doesNotContain(ben.username(), "buy now");
  }

  @Test
  void shouldRejectBadInput() {
    for (String reason : List.of("", " ", "a\0b", "x".repeat(1_001))) {
      expect(422, owner.post(message + "/report", Map.of("reason", reason)));
    }
    expect(201, owner.post(message + "/report", Map.of("reason", "🌸".repeat(1_000))));
    expect(404, ann.post(room + "/messages/2/report", SPAM));
    expect(404, admin.post(message + "/report", SPAM));
    expect(422, admin.get("/admin/reports?state=all"));
    expect(404, admin.patch("/admin/reports/x", Map.of("state", "open")));
  }

  @Test
  void shouldKeepContentAfterEditAndDeletion() {
    expect(200, ben.patch(message, Map.of("content", "harmless")));
    expect(204, admin.delete("/admin/reports/" + id + "/message"));
    expect(204, admin.delete("/admin/reports/" + id + "/message"));

    assertThat(ann.get(message).text("message_type")).isEqualTo("deleted");
    assertThat(stored().content()).isEqualTo("buy now");
    assertThat(audited(id)).containsExactly("message_reported", "reported_message_deleted");
    expect(200, ann.post(message + "/report", SPAM));
    expect(409, "deleted", owner.post(message + "/report", SPAM));
  }

  @Test
  void shouldEraseExpiredContentAndHoldEachVersionOnce() {
    ben.patch(message, Map.of("content", "harmless"));
    owner.post(message + "/report", SPAM);
    TestResponse hold =
        expect(
            201,
            admin.post("/admin/holds", Map.of("room_id", roomId.toString(), "reason", "case 1")));

    retention.expire(roomId, 1, inDays(2));

    assertThat(stored().content()).isEqualTo("—");
    assertThat(query("SELECT content FROM held_messages WHERE room_id = " + roomId))
        .containsExactlyInAnyOrder("buy now", "harmless");
    expect(204, admin.delete("/admin/holds/" + hold.text("hold_id")));
  }

  @Test
  void shouldOutliveRoomUntilItsRetentionPeriodEnds() {
    retention.setRetentionDays(roomId, OptionalInt.of(10), Actor.OPERATOR, Instant.now());
    expect(204, owner.delete(room));
    expect(204, admin.delete("/admin/reports/" + id + "/message"));

    store.expireCopies(1, inDays(9));
    assertThat(stored().content()).isEqualTo("buy now");
    store.expireCopies(0, inDays(11));
    assertThat(stored().content()).isEqualTo("—");
  }

  /** Sends a note, edits it as the owner 20 days later, and returns its path. */
  private String editOldNote(String content) {
    send(ben, room, "agenda");
    String note = room + "/messages/2";
    expect(200, ben.put(note + "/note", Map.of()));
    editNote(owner, content, inDays(20));
    return note;
  }

  private void editNote(ApiUser user, String content, Instant at) {
    long rev = user.get(room + "/messages/2").json().path("rev").asLong();
    Change edit = new Change.Edit(content, rev);
    var request = new ChangeRequest(roomId, 2, user.userId(), edit, false, Instant.EPOCH, at);
    assertThat(api.stores().changes().apply(List.of(request)).getFirst())
        .isInstanceOf(Outcome.Done.class);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldKeepAReportedVersionOfANoteForTheRetentionPeriod(boolean isOutsideHistory) {
    retention.setRetentionDays(roomId, OptionalInt.of(10), Actor.OPERATOR, Instant.now());
    String note = editOldNote("an insult");
    if (isOutsideHistory) {
      retention.expire(roomId, 0, inDays(21));
    }
    id = expect(201, ann.post(note + "/report", SPAM)).text("report_id");
    editNote(ben, "harmless", inDays(25));

    retention.expire(roomId, 0, inDays(29));
    store.expireCopies(0, inDays(29));
    assertThat(stored().content()).isEqualTo("an insult");
    store.expireCopies(0, inDays(31));
    assertThat(stored().content()).isEqualTo("—");
  }

  @Test
  void shouldEraseAReportedVersionOfANoteWithItsEditor() {
    id = expect(201, ann.post(editOldNote("an insult") + "/report", SPAM)).text("report_id");

    expect(204, admin.delete("/admin/users/" + ben.id() + "?messages=delete"));
    assertThat(stored().content()).isEqualTo("an insult");
    expect(204, admin.delete("/admin/users/" + owner.id() + "?messages=delete"));
    assertThat(stored().content()).isEqualTo("—");
  }

  @Test
  void shouldNotShowARequestAsApprovedAfterItsApproverIsDeleted() {
    Map<String, Object> approval = Map.of("kind", "approval", "assignee_ids", List.of(ann.id()));
    expect(200, ben.put(message + "/request", approval));
    expect(
        200,
        ann.put(message + "/request/response", Map.of("status", "declined", "content", "buy now")));
    id = expect(201, owner.post(message + "/report", SPAM)).text("report_id");

    expect(204, admin.delete("/admin/users/" + ann.id() + "?messages=delete"));

    assertThat(stored().record().message().extras().request().status())
        .isEqualTo(MessageRequest.Status.DECLINED);
  }

  @Test
  void shouldEraseTheTextsOfDeletedUsers() {
    expect(204, admin.delete("/admin/users/" + ann.id() + "?messages=delete"));
    expect(204, admin.delete("/admin/users/" + ben.id() + "?messages=keep"));
    assertThat(List.of(stored().reason(), stored().content())).containsExactly("—", "buy now");

    expect(204, admin.delete("/admin/users/" + ben.id() + "?messages=delete"));
    assertThat(stored().content()).isEqualTo("—");
  }

  @Test
  void shouldNotReturnTextToKeyWithoutReadRight() {
    String key = api.createApiKey(api.newUsername(), Right.MANAGE);

    TestResponse closed =
        expect(
            200, api.client.call(key, "PATCH", "/admin/reports/" + id, Map.of("state", "closed")));

    assertThat(closed.body()).doesNotContain("buy now", "spam");
  }

  @Test
  void shouldShowEverythingThatTheReporterSawUntilItIsErased() {
    String forward = room + "/messages/2";
    Map<String, Object> body = new HashMap<>(ApiFixture.newMessage("FYI"));
    body.put("forward", Map.of("room_id", roomId.toString(), "seq", 1));
    ben.post(room + "/messages", body);
    expect(204, owner.put(forward + "/reactions/ok", ""));
    ann.put(forward + "/reactions/ok", "");
    owner.put(forward + "/reactions/mine", "");
    id = expect(201, ann.post(forward + "/report", SPAM)).text("report_id");
    ben.delete(forward);

    JsonNode report = admin.patch("/admin/reports/" + id, Map.of("state", "open")).json();
    assertThat(report.at("/message/forwarded/content").asText()).isEqualTo("buy now");
    assertThat(report.at("/responses/0/user_id").asText()).isEqualTo(owner.id());
    assertThat(stored().texts()).containsExactly("FYI", "buy now", "ok", "mine");

    String row = "SELECT reports::text FROM reports WHERE report_id = " + id;
    expect(204, admin.delete("/admin/users/" + owner.id() + "?messages=delete"));
    assertThat(query(row).getFirst()).doesNotContain(owner.id());
    assertThat(stored().texts()).containsExactly("FYI", "buy now", "ok");
    expect(204, admin.delete("/admin/users/" + ben.id() + "?messages=delete"));
    assertThat(query(row).getFirst()).doesNotContain("FYI", "buy now");
  }
}
