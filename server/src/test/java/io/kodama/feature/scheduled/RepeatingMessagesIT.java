package io.kodama.feature.scheduled;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.model.Message;
import io.kodama.model.MessageRequest;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.version.Release;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests series through the API and the sender. They are daily, and 12 hours from an occurrence. */
class RepeatingMessagesIT {

  private final ScheduledFixture fixture = new ScheduledFixture();
  private final ApiUser ann = fixture.ann;
  private final ApiUser owner = fixture.owner;
  private final String roomSeries = "/rooms/" + fixture.room + "/series";
  private final Instant next =
      Instant.now().plus(Duration.ofHours(12)).truncatedTo(ChronoUnit.MINUTES);
  private final LocalDate nextDay = LocalDate.ofInstant(next, ZoneOffset.UTC);
  private final Map<String, Object> daily =
      new HashMap<>(
          Map.of(
              "kind", "weekly",
              "days", List.of(1, 2, 3, 4, 5, 6, 7),
              "time", next.toString().substring(11, 16),
              "time_zone", "UTC",
              "start_date", "2020-01-01"));

  private TestResponse post(Map<String, ?> fields) {
    Map<String, Object> body = fixture.body(Map.of("repeat", daily));
    body.remove("send_at");
    body.putAll(fields);
    return ann.post("/scheduled", body);
  }

  private String create(Map<String, ?> fields) {
    TestResponse created = post(fields);
    assertThat(created.status()).as(created.body()).isEqualTo(201);
    return created.text("scheduled_id");
  }

  /** Makes the series as it was some days ago, as an outage, a restore or a clock change would. */
  private void rewind(int days) {
    fixture
        .api
        .database
        .query(
            Sql.parse(
                """
                UPDATE scheduled_messages SET send_at = :at, due_at = :at, repeat_after = :at::timestamptz - interval '1 hour', repeat_date = NULL
                WHERE body -> 'repeat' IS NOT NULL AND state = 'waiting'
                """))
        .set("at", next.minus(Duration.ofDays(days)))
        .update();
  }

  private void send() {
    fixture.runSender(InstantSource.system());
  }

  private static List<Instant> times(ApiUser user) {
    return user.get("/scheduled").fieldValues("scheduled", "send_at").stream()
        .map(Instant::parse)
        .toList();
  }

  private void giveOwnerAnAddress() {
    fixture.execute(
        """
        UPDATE users SET email = username || '@example.com'
        WHERE user_id IN (SELECT user_id FROM room_members WHERE room_id = :room_id AND role = 'owner')
        """);
  }

  /** Returns the users for whom an email about a paused series is queued. */
  private List<String> notifiedOfPause() {
    return fixture
        .api
        .database
        .query(
            Sql.parse(
                "SELECT user_id FROM missed_messages WHERE room_id = :room_id AND notice = 'series_paused'"))
        .set("room_id", fixture.room)
        .all(row -> row.getString(1));
  }

  private Message onlyMessage() {
    List<Message> messages = fixture.api.messages.readRange(fixture.room, 1, 10, 10);
    assertThat(messages).hasSize(1);
    return messages.getFirst();
  }

  @Test
  void shouldSendOnlyTheLatestMissedOccurrenceOnce() {
    String id = create(Map.of("poll", Map.of("options", List.of("Yes", "No"))));
    assertThat(times(ann)).containsExactly(next);
    rewind(5);
    send();
    rewind(3);
    send();
    fixture.execute("DELETE FROM scheduled_messages WHERE room_id = :room_id AND series_id > 0");
    rewind(1);
    send();

    assertThat(onlyMessage().extras().poll()).isNotNull();
    assertThat(fixture.listed("scheduled_id")).containsExactly(id);
    assertThat(times(ann)).containsExactly(next);
  }

  @Test
  void shouldReplaceAnOccurrenceThatAnOutageLeftWaiting() {
    create(Map.of());
    fixture.execute(
        """
        INSERT INTO scheduled_messages (room_id, user_id, client_id, send_at, due_at, body, file_ids, series_id)
        SELECT room_id, user_id, id, now() - interval '3 days', now(), jsonb_build_object('client_id', id, 'content', 'stale'), '{}', scheduled_id
        FROM scheduled_messages, gen_random_uuid() id WHERE room_id = :room_id
        """);
    rewind(2);
    send();
    assertThat(fixture.history()).containsExactly("hello");
  }

  @Test
  void shouldContinueAfterAFailedOccurrenceAndCancelItWithTheSeries() {
    String id = create(Map.of());
    owner.patch("/rooms/" + fixture.room, Map.of("posts_from", "admins"));
    rewind(1);
    send();
    assertThat(fixture.listed("state")).containsExactly("failed", "waiting");

    assertThat(ann.delete("/scheduled/" + id).status()).isEqualTo(204);
    assertThat(fixture.listed("state")).isEmpty();
  }

  @Test
  void shouldApplyChangedDaysOffToThePendingOccurrence() {
    create(Map.of());
    fixture.api.configure("calendar.days-off", nextDay + ",Founding day");
    fixture.timer().applyDaysOff();
    assertThat(times(ann)).containsExactly(next.plus(Duration.ofDays(1)));
    assertThat(ann.post("/scheduled/preview", Map.of("repeat", daily)).json().path("next"))
        .map(time -> Duration.between(next, Instant.parse(time.asText())).toDays())
        .containsExactly(1L, 2L, 3L);

    fixture.api.configure("calendar.days-off", "");
    fixture.timer().applyDaysOff();
    assertThat(times(ann)).containsExactly(next);
  }

  @Test
  void shouldNotSendOnADayOffThatWasAddedDuringAnOutage() {
    create(Map.of());
    rewind(1);
    fixture.api.configure("calendar.days-off", nextDay.minusDays(1).toString());
    send();
    assertThat(fixture.history()).isEmpty();
    assertThat(times(ann)).containsExactly(next);
  }

  @Test
  void shouldRecoverFromAClockThatWasAYearAhead() {
    create(Map.of());
    rewind(-365);
    fixture.timer().applyDaysOff();
    assertThat(times(ann)).containsExactly(next);
  }

  @Test
  void shouldNameTheLineOfAnInvalidDayOff() {
    Map<String, ?> values = Map.of("calendar.days-off", "2027-01-01\n2027-13-01");
    TestResponse response = fixture.api.admin().patch("/admin/config", Map.of("values", values));
    assertThat(response.text("detail")).startsWith("calendar.days-off: line 2 ");
  }

  @Test
  void shouldEditTheTextAndTheRuleButNotTheTime() {
    String path = "/scheduled/" + create(Map.of());
    rewind(1);
    ann.patch(path, Map.of("content", "edited", "repeat", daily));
    send();
    assertThat(fixture.history()).containsExactly("edited");

    daily.put("start_date", nextDay.plusDays(7).toString());
    assertThat(ann.patch(path, Map.of("repeat", daily)).status()).isEqualTo(200);
    assertThat(times(ann)).containsExactly(next.plus(Duration.ofDays(7)));
    assertThat(ann.patch(path, Map.of("send_at", fixture.later)).text("detail"))
        .contains("send_at");
    assertThat(ann.patch(fixture.schedule("once"), Map.of("repeat", daily)).text("detail"))
        .contains("repeat");
  }

  @ParameterizedTest
  @CsvSource({
    "kind, yearly, repeat.kind",
    "kind, working_days, repeat.days",
    "time, 9:30, repeat.time",
    "time_zone, Tokyo, repeat.time_zone",
    "start_date, 2027-02-30, repeat.start_date",
    "on_day_off, next, repeat.on_day_off"
  })
  void shouldNameAnInvalidField(String field, String value, String named) {
    daily.put(field, value);
    assertThat(post(Map.of()).text("detail")).startsWith(named + " ");
  }

  @Test
  void shouldRejectFilesATimeAndAnEarlyDueDate() {
    assertThat(post(Map.of("file_ids", List.of("1"))).text("detail")).contains("file_ids");
    assertThat(post(Map.of("send_at", fixture.later)).text("detail")).startsWith("send_at ");
    Map<String, ?> task =
        Map.of("kind", "task", "assignee_ids", List.of(owner.id()), "due_date", "2020-01-01");
    assertThat(post(Map.of("request", task)).text("detail")).startsWith("request.due_date ");
  }

  @Test
  void shouldRejectASeriesDuringARollingUpgrade() {
    fixture.api.database.versions().setOldest(Release.PREVIOUS);
    try {
      assertThat(post(Map.of()).text("detail")).contains("repeating message");
    } finally {
      fixture.api.database.versions().setOldest(Release.CURRENT);
    }
  }

  @Test
  void shouldMoveTheDueDateAndKeepAnAssigneeWhoLeft() {
    String due = nextDay.plusDays(3).toString();
    create(
        Map.of(
            "request",
            Map.of("kind", "approval", "assignee_ids", List.of(owner.id()), "due_date", due)));
    fixture.api.updateUser(owner, "deactivated", true);
    rewind(1);
    send();

    MessageRequest request = onlyMessage().extras().request();
    assertThat(request.kind()).isEqualTo(MessageRequest.Kind.APPROVAL);
    assertThat(request.dueDate()).isEqualTo(nextDay.plusDays(2));
    assertThat(request.assigneeIds()).containsExactly(owner.userId());
    assertThat(ann.get("/scheduled").json().at("/scheduled/0/request/due_date").asText())
        .isEqualTo(due);
  }

  @Test
  void shouldRemindOfAnOccurrenceInTheNotesToSelf() {
    RoomId notes = fixture.api.createDirectRoom(ann, ann);
    create(Map.of("room_id", notes.toString()));
    create(Map.of());
    rewind(1);
    send();
    fixture.execute(
        "UPDATE scheduled_messages SET due_at = now() WHERE state = 'sending' AND :room_id > 0");
    send();

    JsonNode saved = ann.get("/saved").json();
    assertThat(saved.findValuesAsText("room_id")).containsExactly(notes.toString());
    assertThat(saved.findValues("remind_at")).hasSize(1);
  }

  @Test
  void shouldLetARoomAdminListTakeOverAndStopASeries() {
    fixture.schedule("private until it is sent");
    String path = roomSeries + "/" + create(Map.of());
    assertThat(owner.get(roomSeries).fieldValues("scheduled", "user_id")).containsExactly(ann.id());

    assertThat(owner.post(path + "/takeover", Map.of("content", "mine")).text("user_id"))
        .isEqualTo(owner.id());
    rewind(1);
    send();
    assertThat(onlyMessage().userId()).isEqualTo(owner.userId());
    assertThat(fixture.history()).containsExactly("mine");
    assertThat(fixture.listed("content")).containsExactly("private until it is sent");

    assertThat(owner.delete(path).status()).isEqualTo(204);
    assertThat(times(owner)).isEmpty();
    assertThat(owner.delete(roomSeries + "/" + fixture.listed("scheduled_id").getFirst()).status())
        .isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldPauseAndHandOverWhenTheAuthorIsGone(boolean deactivated) {
    giveOwnerAnAddress();
    String id = create(Map.of());
    if (deactivated) {
      fixture.api.updateUser(ann, "deactivated", true);
    } else {
      owner.delete("/rooms/" + fixture.room + "/members/" + ann.id());
    }
    rewind(1);
    send();

    assertThat(fixture.history()).isEmpty();
    assertThat(fixture.notified).contains(owner.userId());
    assertThat(notifiedOfPause()).containsExactly(owner.id());
    JsonNode handed = owner.get("/scheduled").json().at("/scheduled/0");
    assertThat(List.of("state", "reason", "previous_author_id", "content"))
        .map(field -> handed.path(field).asText())
        .containsExactly("failed", "author_left", ann.id(), "hello");

    assertThat(owner.patch("/scheduled/" + id, Map.of()).json().has("previous_author_id"))
        .isFalse();
    assertThat(times(owner)).containsExactly(next);
    rewind(1);
    send();
    assertThat(onlyMessage().userId()).isEqualTo(owner.userId());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldHandOverWithoutTheTextOfAnErasedAuthor(boolean wasHandedOver) {
    giveOwnerAnAddress();
    create(Map.of());
    String path = "/scheduled/" + create(Map.of("content", "marker"));
    if (wasHandedOver) {
      fixture.api.updateUser(ann, "deactivated", true);
      rewind(1);
      send();
    }
    fixture.api.admin().delete("/admin/users/" + ann.id() + "?messages=keep");
    send();

    assertThat(notifiedOfPause()).containsExactly(owner.id());
    assertThat(owner.get("/scheduled").body()).contains("author_deleted").doesNotContain("marker");
    assertThat(owner.patch(path, Map.of()).status()).isEqualTo(422);
    assertThat(owner.patch(path, Map.of("content", "new")).text("state")).isEqualTo("waiting");
  }
}
