package io.kodama.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.Person;
import io.kodama.app.api.Reply;
import io.kodama.core.live.Watching;
import io.kodama.model.RoomId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests publishing live events from an application backend, and the permission to publish. */
class LiveEventsIT {

  private final ApiFixture api = ApiFixture.shared();

  private Reply publish(Object... events) {
    return api.client.call(
        ApiFixture.CONFIGURED_KEY, "POST", "/admin/events", Map.of("events", List.of(events)));
  }

  private static Map<String, Object> event(String room, String name, Object data) {
    return Map.of("room_id", room, "name", name, "data", data);
  }

  private static String group(Person owner) {
    return owner.post("/rooms", Map.of("room_type", "group", "name", "g")).text("room_id");
  }

  @Test
  void shouldTellAllInTheirOrderOrNone() {
    Person ann = api.person();
    String room = group(ann);
    Watching watching = new Watching();
    api.live.open(watching);
    api.live.watch(RoomId.parse(room).orElseThrow(), 1);

    assertThat(publish(event(room, "price", 1.5), event(room, "score", List.of(1, 0))).status())
        .isEqualTo(202);
    Reply refused = publish(event(room, "price", 2), event("1", "price", 2), event("2", "x", 2));

    assertThat(refused.status()).isEqualTo(422);
    assertThat(refused.text("detail")).contains("no room 1");
    assertThat(watching.heard()).hasSize(3);
    assertThat(watching.heard().get(1)).contains("\"name\":\"price\",\"data\":1.5,\"timestamp\"");
    assertThat(watching.heard().get(2)).contains("\"name\":\"score\",\"data\":[1,0]");
  }

  @Test
  void shouldRefuseWhatIsNoEvent() {
    String room = group(api.person());
    assertThat(publish(event(room, "watchers", 1)).status()).isEqualTo(422);
    assertThat(publish(event(room, "Price", 1)).status()).isEqualTo(422);
    assertThat(publish(event(room, "n", "x".repeat(5_000))).status()).isEqualTo(422);
    assertThat(publish(Map.of("room_id", room, "name", "n")).status()).isEqualTo(422);
    assertThat(publish(Collections.nCopies(1_001, event(room, "n", 1)).toArray()).status())
        .isEqualTo(413);
    assertThat(publish(Collections.nCopies(1_000, event(room, "n", 1)).toArray()).status())
        .isEqualTo(202);
    assertThat(api.person().post("/admin/events", Map.of("events", List.of())).status())
        .isEqualTo(403);
  }

  @Test
  void shouldLetAdminsChooseWhoPublishes() {
    Person ann = api.person();
    Person ben = api.person();
    String room = group(ann);
    ann.put("/rooms/" + room + "/members/" + ben.id(), Map.of("role", "member"));

    assertThat(ann.get("/rooms/" + room).text("events_from")).isEqualTo("members");
    assertThat(ben.patch("/rooms/" + room, Map.of("events_from", "admins")).status())
        .isEqualTo(403);
    assertThat(ann.patch("/rooms/" + room, Map.of("events_from", "nobody")).status())
        .isEqualTo(422);
    assertThat(ann.patch("/rooms/" + room, Map.of("events_from", "backend")).text("events_from"))
        .isEqualTo("backend");
    assertThat(ben.get("/rooms").each("rooms", "events_from")).contains("backend");
    String channel =
        ann.post("/rooms", Map.of("room_type", "channel", "name", api.newName())).text("room_id");
    assertThat(ben.get("/rooms/" + channel).text("events_from")).isEqualTo("admins");
  }
}
