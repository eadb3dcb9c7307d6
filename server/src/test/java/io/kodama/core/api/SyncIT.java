package io.kodama.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the sync cursors of devices. */
class SyncIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();

  private JsonNode cursor(String device, RoomId room) {
    for (JsonNode cursor : ann.get("/sync?device_id=" + device).json().get("rooms")) {
      if (cursor.get("room_id").textValue().equals(room.toString())) {
        return cursor;
      }
    }
    throw new AssertionError("no cursor of room " + room);
  }

  private void acknowledge(String device, RoomId room, long seq) {
    TestResponse reply =
        ann.put("/sync", Map.of("device_id", device, "cursors", Map.of(room.toString(), seq)));
    assertThat(reply.status()).isEqualTo(204);
  }

  @Test
  void shouldReturnAcknowledgedAndLastSeqPerDevice() {
    RoomId room = api.createGroup(ann);
    RoomId empty = api.createGroup(ann);
    ApiFixture.sendMessages(ann, room, 4);

    acknowledge("phone", room, 3);

    assertThat(cursor("phone", room).get("cur_max_seq").longValue()).isEqualTo(3);
    assertThat(cursor("phone", room).get("last_seq").longValue()).isEqualTo(4);
    assertThat(cursor("laptop", room).get("cur_max_seq").longValue()).isZero();
    assertThat(cursor("laptop", room).get("last_seq").longValue()).isEqualTo(4);
    assertThat(cursor("phone", empty).get("last_seq").longValue()).isZero();
  }

  @Test
  void shouldMoveForwardOnlyAndNotPastTheEnd() {
    RoomId room = api.createGroup(ann);
    ApiFixture.sendMessages(ann, room, 4);

    acknowledge("phone", room, 3);
    acknowledge("phone", room, 1);
    assertThat(cursor("phone", room).get("cur_max_seq").longValue()).isEqualTo(3);
    acknowledge("phone", room, 99);
    assertThat(cursor("phone", room).get("cur_max_seq").longValue()).isEqualTo(4);
  }

  @Test
  void shouldIgnoreRoomsWhenCallerIsNotMember() {
    ApiUser bob = api.createUser();
    RoomId foreign = api.createGroup(bob);
    ApiFixture.sendMessages(bob, foreign, 2);

    acknowledge("phone", foreign, 2);
    acknowledge("phone", new RoomId(1), 2);

    assertThat(ann.get("/sync?device_id=phone").fieldValues("rooms", "room_id")).isEmpty();
  }

  @Test
  void shouldDefaultToDeviceOfToken() {
    RoomId room = api.createGroup(ann);
    ApiFixture.sendMessages(ann, room, 2);
    String bound =
        api.tokens.issue(ann.userId(), new DeviceId("tablet"), false, Duration.ofHours(1));

    TestResponse put =
        api.client.call(bound, "PUT", "/sync", Map.of("cursors", Map.of(room.toString(), 2)));

    assertThat(put.status()).isEqualTo(204);
    assertThat(cursor("tablet", room).get("cur_max_seq").longValue()).isEqualTo(2);
    assertThat(api.client.call(bound, "GET", "/sync").fieldValues("rooms", "cur_max_seq"))
        .containsExactly("2");
    assertThat(ann.get("/sync").status()).isEqualTo(422);
  }

  @Test
  void shouldRejectInvalidCursors() {
    for (String body :
        List.of(
            "{\"device_id\":\"phone\"}",
            "{\"device_id\":\"a\\u0007b\",\"cursors\":{}}",
            "{\"device_id\":\"phone\",\"cursors\":[]}",
            "{\"device_id\":\"phone\",\"cursors\":{\"x\":1}}",
            "{\"device_id\":\"phone\",\"cursors\":{\"01\":1}}",
            "{\"device_id\":\"phone\",\"cursors\":{\"1\":-1}}",
            "{\"device_id\":\"phone\",\"cursors\":{\"1\":\"1\"}}",
            "{\"device_id\":\"phone\",\"cursors\":{\"1\":null}}",
            "{\"cursors\":{\"1\":1}}")) {
      assertThat(ann.put("/sync", body).status()).as(body).isEqualTo(422);
    }
    assertThat(ann.get("/sync?device_id=" + "x".repeat(129)).status()).isEqualTo(422);
  }
}
