package io.kodama.feature.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.model.RoomId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class UniqueRoomsIT {
  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final ApiUser bob = api.createUser();

  private List<TestResponse> createConcurrently(Map<String, Object> room)
      throws InterruptedException {
    List<Callable<TestResponse>> calls = new ArrayList<>();
    for (ApiUser user : List.of(ann, bob, ann, bob, ann, bob)) {
      calls.add(() -> user.post("/rooms", room));
    }
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      return threads.invokeAll(calls).stream().map(Future::resultNow).toList();
    }
  }

  @Test
  void shouldCreateOneGroupForSameUsers() throws InterruptedException {
    List<String> members = List.of(ann.id(), bob.id(), api.createUser().id());
    Map<String, Object> group = Map.of("room_type", "group", "member_ids", members, "unique", true);

    List<TestResponse> replies = createConcurrently(group);

    String id = replies.getFirst().text("room_id");
    assertThat(replies).extracting(reply -> reply.text("room_id")).containsOnly(id);
    bob.post("/rooms/" + id + "/leave");
    assertThat(ann.post("/rooms", group).status()).isEqualTo(201);
    assertThat(ann.post("/rooms", Map.of("room_type", "group", "member_ids", members)).status())
        .isEqualTo(201);
  }

  @Test
  void shouldRejectTakenChannelNameOnlyOnRequest() throws InterruptedException {
    String name = api.newUsername();

    assertThat(
            createConcurrently(Map.of("room_type", "channel", "name", "a" + name, "unique", true)))
        .extracting(TestResponse::status)
        .containsOnly(201, 409)
        .containsOnlyOnce(201);
    assertThat(
            ann.post("/rooms", Map.of("room_type", "channel", "name", "Ａ" + name, "unique", true))
                .code())
        .isEqualTo("taken");
    assertThat(ann.post("/rooms", Map.of("room_type", "channel", "name", "a" + name)).status())
        .isEqualTo(201);
  }

  @Test
  void shouldKeepOnePrivateRoomForNotes() {
    Map<String, Object> notes =
        Map.of("room_type", "direct", "member_ids", List.of(ann.id()), "unique", true);
    TestResponse created = ann.post("/rooms", notes);
    RoomId room = RoomId.parse(created.text("room_id")).orElseThrow();
    ApiFixture.sendMessages(ann, room, 1);

    assertThat(created.json().at("/peer/user_id").asText()).isEqualTo(ann.id());
    assertThat(created.json().path("members_count").asInt()).isOne();
    assertThat(ann.post("/rooms", notes).text("room_id")).isEqualTo(room.toString());
    assertThat(
            ann.put("/rooms/" + room + "/members/" + bob.id(), Map.of("role", "member")).status())
        .isEqualTo(403);
    assertThat(
            ann.post("/rooms", Map.of("room_type", "direct", "member_ids", List.of(ann.id())))
                .status())
        .isEqualTo(422);
  }
}
