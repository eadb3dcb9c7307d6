package io.kodama.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.live.RecordingLiveReceiver;
import io.kodama.model.RoomId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests publishing live events from an application backend, and the permission to publish. */
class LiveEventsApiIT {

  private final ApiFixture api = ApiFixture.shared();

  private TestResponse publish(Object... events) {
    return api.client.call(
        ApiFixture.CONFIGURED_KEY, "POST", "/admin/events", Map.of("events", List.of(events)));
  }

  private static Map<String, Object> event(String room, String name, Object data) {
    return Map.of("room_id", room, "name", name, "data", data);
  }

  private static String group(ApiUser owner) {
    return owner.post("/rooms", Map.of("room_type", "group", "name", "g")).text("room_id");
  }

  @Test
  void shouldPublishBatchInOrderOrNotAtAll() {
    ApiUser ann = api.createUser();
    String room = group(ann);
    RecordingLiveReceiver subscriber = new RecordingLiveReceiver();
    api.live.open(subscriber);
    api.live.watch(RoomId.parse(room).orElseThrow(), 1);

    assertThat(publish(event(room, "price", 1.5), event(room, "score", List.of(1, 0))).status())
        .isEqualTo(202);
    TestResponse rejected =
        publish(event(room, "price", 2), event("1", "price", 2), event("2", "x", 2));

    assertThat(rejected.status()).isEqualTo(422);
    assertThat(rejected.text("detail")).contains("Room 1 does not exist");
    assertThat(subscriber.received()).hasSize(3);
    assertThat(subscriber.received().get(1))
        .contains("\"name\":\"price\",\"data\":1.5,\"timestamp\"");
    assertThat(subscriber.received().get(2)).contains("\"name\":\"score\",\"data\":[1,0]");
  }

  @Test
  void shouldRejectInvalidEvents() {
    String room = group(api.createUser());
    assertThat(publish(event(room, "watchers", 1)).status()).isEqualTo(422);
    assertThat(publish(event(room, "Price", 1)).status()).isEqualTo(422);
    assertThat(publish(event(room, "n", "x".repeat(5_000))).status()).isEqualTo(422);
    assertThat(publish(Map.of("room_id", room, "name", "n")).status()).isEqualTo(422);
    assertThat(publish(Collections.nCopies(1_001, event(room, "n", 1)).toArray()).status())
        .isEqualTo(413);
    assertThat(publish(Collections.nCopies(1_000, event(room, "n", 1)).toArray()).status())
        .isEqualTo(202);
    assertThat(api.createUser().post("/admin/events", Map.of("events", List.of())).status())
        .isEqualTo(403);
  }

  @Test
  void shouldLetAdminsChooseWhoPublishes() {
    ApiUser ann = api.createUser();
    ApiUser ben = api.createUser();
    String room = group(ann);
    ann.put("/rooms/" + room + "/members/" + ben.id(), Map.of("role", "member"));

    assertThat(ann.get("/rooms/" + room).text("events_from")).isEqualTo("members");
    assertThat(ben.patch("/rooms/" + room, Map.of("events_from", "admins")).status())
        .isEqualTo(403);
    assertThat(ann.patch("/rooms/" + room, Map.of("events_from", "nobody")).status())
        .isEqualTo(422);
    assertThat(ann.patch("/rooms/" + room, Map.of("events_from", "backend")).text("events_from"))
        .isEqualTo("backend");
    assertThat(ben.get("/rooms").fieldValues("rooms", "events_from")).contains("backend");
    String channel =
        ann.post("/rooms", Map.of("room_type", "channel", "name", api.newUsername()))
            .text("room_id");
    assertThat(ben.get("/rooms/" + channel).text("events_from")).isEqualTo("admins");
  }
}
