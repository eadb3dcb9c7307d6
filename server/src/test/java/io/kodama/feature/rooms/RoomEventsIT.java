package io.kodama.feature.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.model.RoomId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests room events: joins, departures and renames. */
class RoomEventsIT {

  private final ApiFixture api = ApiFixture.shared();

  private static JsonNode events(ApiUser person, RoomId room, String query) {
    TestResponse reply = person.get("/rooms/" + room + "/events" + query);
    assertThat(reply.status()).isEqualTo(200);
    return reply.json();
  }

  /** Formats each event as a line: preceding message, kind, user, actor and room name. */
  private static List<String> lines(JsonNode page) {
    List<String> lines = new ArrayList<>();
    page.get("events")
        .forEach(
            event ->
                lines.add(
                    String.join(
                        " ",
                        event.get("after_seq").asText(),
                        event.get("kind").textValue(),
                        event.get("user_id").textValue(),
                        event.path("by_user_id").asText("-"),
                        event.path("name").asText("-"))));
    return lines;
  }

  private static String line(long seq, String kind, ApiUser user, String by, String name) {
    return String.join(" ", Long.toString(seq), kind, user.id(), by, name);
  }

  @Test
  void shouldListMembershipChangesAndRenamesWithPositions() {
    ApiUser ann = api.createUser();
    ApiUser bob = api.createUser();
    ApiUser eve = api.createUser();
    RoomId room = api.createChannel("tea", ann);
    assertThat(lines(events(ann, room, ""))).isEmpty();

    bob.post("/rooms/" + room + "/join");
    bob.post("/rooms/" + room + "/join");
    ann.put("/rooms/" + room + "/members/" + eve.id(), Map.of("role", "member"));
    ann.put("/rooms/" + room + "/members/" + eve.id(), Map.of("role", "admin"));
    ApiFixture.sendMessages(ann, room, 2);
    ann.patch("/rooms/" + room, Map.of("name", "花見"));
    ann.patch("/rooms/" + room, Map.of("name", "花見"));
    bob.post("/rooms/" + room + "/leave");
    ApiFixture.sendMessages(ann, room, 1);
    ann.delete("/rooms/" + room + "/members/" + eve.id());

    List<String> all =
        List.of(
            line(0, "joined", bob, "-", "-"),
            line(0, "joined", eve, ann.id(), "-"),
            line(2, "renamed", ann, "-", "花見"),
            line(2, "left", bob, "-", "-"),
            line(3, "left", eve, ann.id(), "-"));
    assertThat(lines(events(ann, room, ""))).isEqualTo(all);
    assertThat(lines(events(ann, room, "?from_seq=1&to_seq=2"))).isEqualTo(all.subList(2, 4));
    JsonNode newest = events(ann, room, "?limit=2&to_seq=2");
    assertThat(lines(newest)).isEqualTo(all.subList(2, 4));
    assertThat(newest.get("has_more").booleanValue()).isTrue();
    assertThat(events(ann, room, "?limit=5").get("has_more").booleanValue()).isFalse();
    assertThat(ann.get("/rooms/" + room).json().get("last_seq").longValue()).isEqualTo(3);
    assertThat(bob.get("/rooms/" + room + "/events").status()).isEqualTo(404);
    assertThat(eve.get("/rooms/" + room + "/events").status()).isEqualTo(404);
  }

  @Test
  void shouldRejectInvalidRange() {
    ApiUser ann = api.createUser();
    RoomId room = api.createGroup(ann);
    for (String bad : List.of("limit=0", "limit=501", "from_seq=-1", "to_seq=x", "to_seq=")) {
      assertThat(ann.get("/rooms/" + room + "/events?" + bad).status()).as(bad).isEqualTo(422);
    }
    assertThat(lines(events(ann, room, "?from_seq=9&to_seq=3"))).isEmpty();
  }
}
