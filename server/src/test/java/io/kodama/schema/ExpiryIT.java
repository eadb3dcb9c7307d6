package io.kodama.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.feature.DataExpiry;
import io.kodama.feature.users.ErasureFollowUp;
import io.kodama.model.RoomId;
import io.kodama.platform.jobs.TestJobs;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The limits and expiries of the tables that members can grow, and the erasure of what earlier
 * releases left.
 */
@Tag("system")
class ExpiryIT {

  private final ApiFixture api = ApiFixture.shared();
  private final Catalog catalog = new Catalog(api.database);
  private final ApiUser ann = api.createUser();
  private final ApiUser bob = api.createUser();
  private final RoomId room = api.createChannel("expiry", ann, bob);
  private final String messages = "/rooms/" + room + "/messages";

  @Test
  void shouldDeleteOldClosedReportsUnlessTheyAreHeld() {
    ApiFixture.sendMessages(ann, room, 3);
    List<String> reports =
        Stream.of(1, 2, 3)
            .map(
                seq ->
                    "/admin/reports/"
                        + bob.post(messages + "/" + seq + "/report", Map.of("reason", "Spam"))
                            .text("report_id"))
            .toList();
    api.admin().patch(reports.get(0), Map.of("state", "closed"));
    age("reports", "state_changed_at");
    api.admin().patch(reports.get(1), Map.of("state", "closed"));
    String hold = placeHold();
    assertThat(afterExpiry("seq FROM reports")).hasSize(3);

    api.admin().delete(hold);

    assertThat(afterExpiry("seq FROM reports")).containsExactly("2", "3");
  }

  @Test
  void shouldDeleteOnlyEndedBans() {
    String bans = "/rooms/" + room + "/bans/";
    ann.put(bans + api.createUser().id(), Map.of("until", tomorrow()));
    ann.put(bans + bob.id(), Map.of());
    assertThat(afterExpiry("user_id FROM room_bans")).hasSize(2);

    age("room_bans", "until");

    assertThat(afterExpiry("user_id FROM room_bans")).containsExactly(bob.id());
  }

  @Test
  void shouldKeepAllCursorsOfADeviceThatIsInUse() {
    acknowledge("lost", room);
    acknowledge("phone", room);
    age("device_cursors", "updated_at");
    acknowledge("phone", api.createGroup(ann, bob));

    assertThat(afterExpiry("device_id FROM device_cursors")).containsExactly("phone");
  }

  @Test
  void shouldLimitFailedScheduledMessagesAndExpireCancelledOnes() {
    bob.delete("/scheduled/" + schedule().text("scheduled_id"));
    String editable = "/scheduled/" + schedule().text("scheduled_id");
    catalog.execute(
        """
        INSERT INTO scheduled_messages (room_id, user_id, client_id, send_at, state, body, file_ids)
        SELECT %s, %s, gen_random_uuid(), now(), 'failed', '{}', '{}' FROM generate_series(1, 500)"""
            .formatted(room, bob.id()));

    assertThat(schedule().status()).isEqualTo(422);
    assertThat(bob.patch(editable, Map.of("content", "Edited")).status()).isEqualTo(200);
    assertThat(afterExpiry("state FROM scheduled_messages")).contains("cancelled");
    age("scheduled_messages", "send_at");
    assertThat(afterExpiry("state FROM scheduled_messages"))
        .hasSize(501)
        .doesNotContain("cancelled");
    ann.delete("/rooms/" + room);
  }

  @Test
  void shouldLimitRemovedReactions() {
    ApiFixture.sendMessages(ann, room, 1);
    catalog.execute(
        "/* unversioned */ INSERT INTO reactions SELECT %s, 1, %s, 'word' || i, 0, false FROM generate_series(1, 100) i"
            .formatted(room, bob.id()));
    api.client.call(bob.token(), "PUT", messages + "/1/reactions/kept");
    api.client.call(bob.token(), "PUT", messages + "/1/reactions/newest");
    bob.delete(messages + "/1/reactions/newest");

    assertThat(afterExpiry("reaction FROM reactions")).hasSize(101).contains("kept", "newest");
  }

  @Test
  void shouldEraseAVoterThatAnEarlierReleaseLeftOnceNoHoldApplies() {
    ann.post(
        messages,
        Map.of(
            "client_id",
            UUID.randomUUID(),
            "content",
            "Picnic?",
            "poll",
            Map.of("options", List.of("Yes", "No"))));
    List<ApiUser> others = api.createUsers(3);
    for (ApiUser voter : Stream.concat(others.stream(), Stream.of(bob)).toList()) {
      voter.post("/rooms/" + room + "/join");
      voter.put(messages + "/1/vote", Map.of("options", List.of(0)));
    }
    ann.post(messages + "/1/poll/close");
    catalog.execute("UPDATE users SET former = true WHERE user_id = " + bob.id());
    String hold = placeHold();
    assertThat(optionAfterFollowUp().toString()).contains(bob.id());

    api.admin().delete(hold);

    JsonNode option = optionAfterFollowUp();
    assertThat(option.get("count").asInt()).isEqualTo(4);
    assertThat(option.get("user_ids").valueStream().map(JsonNode::asText))
        .containsExactlyElementsOf(others.reversed().stream().map(ApiUser::id).toList());
  }

  private JsonNode optionAfterFollowUp() {
    catalog.execute(
        "UPDATE user_erasures SET due_at = CASE user_id WHEN %s THEN now() ELSE 'infinity' END"
            .formatted(bob.id()));
    assertThat(
            new ErasureFollowUp(
                    api.database, api.features(), TestJobs.unguarded(), InstantSource.system())
                .runBatch())
        .isTrue();
    return ann.get(messages + "/1").json().at("/poll/options/0");
  }

  private String placeHold() {
    return "/admin/holds/"
        + api.admin()
            .post("/admin/holds", Map.of("user_id", ann.id(), "reason", "Case"))
            .text("hold_id");
  }

  private void acknowledge(String device, RoomId in) {
    assertThat(
            bob.put("/sync", Map.of("device_id", device, "cursors", Map.of(in.toString(), 1)))
                .status())
        .isBetween(200, 204);
  }

  private TestResponse schedule() {
    return bob.post(
        "/scheduled",
        Map.of(
            "room_id",
            room.toString(),
            "client_id",
            UUID.randomUUID(),
            "content",
            "Later",
            "send_at",
            tomorrow()));
  }

  private void age(String table, String column) {
    catalog.execute(
        "UPDATE %s SET %2$s = %2$s - interval '366 days' WHERE room_id = %3$s"
            .formatted(table, column, room));
  }

  private List<String> afterExpiry(String selection) {
    new DataExpiry(api.database, api.features(), TestJobs.unguarded()).runBatch();
    return catalog.values("SELECT %s WHERE room_id = %s ORDER BY 1".formatted(selection, room));
  }

  private static String tomorrow() {
    return ApiFixture.now().plus(Duration.ofDays(1)).toString();
  }
}
