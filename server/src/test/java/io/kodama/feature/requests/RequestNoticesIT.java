package io.kodama.feature.requests;

import static io.kodama.feature.requests.RequestRoom.approval;
import static io.kodama.feature.requests.RequestRoom.respond;
import static io.kodama.feature.requests.RequestRoom.task;
import static io.kodama.feature.requests.RequestRoom.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageRequest;
import io.kodama.platform.db.SqlValues;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests who is notified. {@code RequestPushIT} and {@code MissedMessageEmailIT} test delivery. */
class RequestNoticesIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = createUser("ann");
  private final ApiUser ben = createUser("ben");
  private final ApiUser cy = createUser("cy");
  private final RequestRoom room = new RequestRoom(api, api.createGroup(ann, ben, cy));

  /** The name of the user's device identifies the user in {@link #notices}. */
  private ApiUser createUser(String device) {
    ApiUser user = api.createUser();
    Map<String, String> subscription = Map.of("token", UUID.randomUUID().toString());
    user.put("/devices/" + device + "/push", Map.of("kind", "fcm", "subscription", subscription));
    return user;
  }

  /** Runs the job, and takes the queued push notifications. */
  private List<String> notices() {
    room.followUp();
    return room.sql(
            "DELETE FROM direct_pushes WHERE room_id = :room_id RETURNING device_id || ' ' || notice")
        .all(row -> row.getString(1));
  }

  private Instant nextCheck(ApiUser assignee) {
    return room.sql(
            "SELECT check_at FROM request_entries WHERE room_id = :room_id AND assignee_id = :user_id")
        .set("user_id", assignee.userId())
        .single(row -> SqlValues.instant(row, 1));
  }

  @Test
  void shouldNotifyNewAssigneesAndThenTheRequester() {
    String path = room.send(ann, "Invoices", task(ann, ben));
    assertThat(notices()).containsExactly("ben sent");

    ann.put(path + "/request", with(task(ben, cy), "due_date", "2099-01-31"));
    assertThat(notices()).containsExactly("cy assigned");

    respond(cy, path, "done");
    assertThat(notices()).containsExactly("ann finished");
    respond(cy, path, "open");
    assertThat(notices()).isEmpty();

    ann.put(path + "/request", task(ben));
    ben.delete("/rooms/" + room.id() + "/members/" + ben.id());
    assertThat(notices()).containsExactly("ann returned");
  }

  @Test
  void shouldNotNotifyOfANewRequestThatNotifiesByItself() {
    room.send(ann, "@" + ben.username() + " please", task(ben, cy));
    assertThat(notices()).containsExactly("cy sent");

    RequestRoom direct = new RequestRoom(api, api.createDirectRoom(ann, ben));
    direct.send(ann, "please", task(ben));
    direct.followUp();
    assertThat(direct.sql("SELECT FROM direct_pushes WHERE room_id = :room_id").exists()).isFalse();
  }

  @Test
  void shouldNotNotifyOfASilentOrImportedRequest() {
    room.send(ann, with(with(ApiFixture.newMessage("x"), "quiet", true), "request", task(ben)));
    Instant past = Instant.parse("2020-01-01T00:00:00Z");
    MessageRequest overdue =
        new MessageRequest(
            MessageRequest.Kind.TASK,
            null,
            List.of(new MessageRequest.Assignee(cy.userId())),
            false,
            LocalDate.of(2020, 2, 1),
            null);
    Draft draft = new DraftBuilder(room.id(), ann.userId(), "imported", past).build();
    api.messages.append(List.of(draft.asImported(MessageExtras.NONE.withRequest(overdue))));

    assertThat(notices()).isEmpty();
    assertThat(RequestRoom.listed(cy, "owed")).containsExactly("imported");
  }

  @Test
  void shouldRespectMutedRoomsAndBlocks() {
    room.sql("UPDATE room_members SET notify = 'none' WHERE room_id = :room_id AND user_id = :id")
        .set("id", ben.userId())
        .update();
    assertThat(cy.put("/blocks/" + ann.id(), Map.of()).status()).isEqualTo(204);

    room.send(ann, "Invoices", task(ben, cy));

    assertThat(notices()).isEmpty();
  }

  @Test
  void shouldWaitForTheMorningOfTheSameDateInEachTimeZone() {
    Map.of(ben, "Asia/Tokyo", cy, "America/New_York")
        .forEach(
            (user, zone) ->
                room.sql(
                        "INSERT INTO email_recipients (user_id, time_zone)"
                            + " SELECT :id, :zone FROM rooms WHERE room_id = :room_id")
                    .set("id", user.userId())
                    .set("zone", zone)
                    .update());
    String path = room.send(ann, "Invoices", with(task(ann, ben, cy), "due_date", "2035-07-31"));
    room.followUp();

    assertThat(nextCheck(ben)).isEqualTo("2035-07-31T00:00:00Z");
    assertThat(nextCheck(ann)).isEqualTo("2035-07-31T09:00:00Z");
    assertThat(nextCheck(cy)).isEqualTo("2035-07-31T13:00:00Z");

    ann.put(path + "/request", with(task(ben, cy), "due_at", "2035-08-01T12:30:00Z"));
    room.followUp();
    assertThat(List.of(nextCheck(ben), nextCheck(cy)))
        .containsOnly(Instant.parse("2035-08-01T12:30:00Z"));
  }

  @Test
  void shouldNotifyOpenAssigneesOnceWhenTheRequestIsDue() {
    String path =
        room.send(ann, "A laptop", with(approval(ben, cy), "due_at", "2099-01-01T00:00:00Z"));
    respond(cy, path, "approved");
    notices();

    room.sql(
            "UPDATE request_entries SET since = since - interval '1 hour', due_at = since, check_at = since"
                + " WHERE room_id = :room_id AND check_at IS NOT NULL")
        .update();
    assertThat(notices()).containsExactly("ben due");

    api.updateUser(ben, "guest", true);
    assertThat(notices()).as("after another check").isEmpty();
  }

  @Test
  void shouldRemindThoseWhoHaveNotRespondedOnceADay() {
    String request = room.send(ben, "A laptop", approval(ann, cy));
    String announcement = room.announce(ben, "Rules");
    respond(ann, request, "approved");
    ann.put(announcement + "/confirmation", Map.of());
    notices();

    for (String path : List.of(request, announcement)) {
      assertThat(cy.post(path + "/reminders").status()).isEqualTo(403);
      assertThat(ben.post(path + "/reminders").text("count")).isEqualTo("1");
      assertThat(notices()).containsExactly("cy reminder");

      TestResponse again = ann.post(path + "/reminders");
      assertThat(again.status()).isEqualTo(429);
      assertThat(again.headers().firstValueAsLong("Retry-After").orElseThrow())
          .isGreaterThan(80_000);
    }
    room.sql(
            "UPDATE request_entries SET reminded_at = reminded_at - interval '1 day' WHERE room_id = :room_id")
        .update();
    assertThat(ann.post(request + "/reminders").status()).isEqualTo(200);
    assertThat(ben.post(room.sendPlain(ben, "x") + "/reminders").status()).isEqualTo(422);
  }
}
