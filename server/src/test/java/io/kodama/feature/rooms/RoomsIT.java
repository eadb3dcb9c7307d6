package io.kodama.feature.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.delivery.RoomChange;
import io.kodama.model.RoomId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests creating, listing, renaming and deleting rooms, and channel search. */
class RoomsIT {

  private final ApiFixture api = ApiFixture.shared();

  private static Map<String, Object> direct(ApiUser other) {
    return Map.of("room_type", "direct", "member_ids", List.of(other.id()));
  }

  private static RoomId id(TestResponse reply) {
    return RoomId.parse(reply.text("room_id")).orElseThrow();
  }

  @Test
  void shouldReturnTheRoomsOwnRetentionPeriod() {
    ApiUser ann = api.createUser();
    String room = "/rooms/" + api.createGroup(ann);
    assertThat(ann.get(room).json().has("retention_days")).isFalse();

    api.admin().put(room + "/retention", Map.of("retention_days", 0));

    assertThat(ann.get(room).json().findValuesAsText("retention_days")).containsExactly("0");
    assertThat(ann.get("/rooms").json().findValuesAsText("retention_days")).containsExactly("0");
  }

  @Test
  void shouldReuseDirectRoomForSamePair() {
    ApiUser ann = api.createUser();
    ApiUser bob = api.createUser();

    TestResponse first = ann.post("/rooms", direct(bob));
    TestResponse again = ann.post("/rooms", direct(bob));
    TestResponse fromTheOther = bob.post("/rooms", direct(ann));

    assertThat(first.status()).isEqualTo(201);
    assertThat(first.json().get("name").isNull()).isTrue();
    assertThat(first.json().get("members_count").intValue()).isEqualTo(2);
    assertThat(first.json().get("peer").get("user_id").textValue()).isEqualTo(bob.id());
    assertThat(again.status()).isEqualTo(200);
    assertThat(again.json()).isEqualTo(first.json());
    assertThat(fromTheOther.status()).isEqualTo(200);
    assertThat(id(fromTheOther)).isEqualTo(id(first));
    assertThat(fromTheOther.json().get("peer").get("user_id").textValue()).isEqualTo(ann.id());
    assertThat(api.deliveries.changesOf(id(first))).hasSize(1);
  }

  @Test
  void shouldCreateOneDirectRoomForConcurrentRequests() throws Exception {
    ApiUser ann = api.createUser();
    ApiUser bob = api.createUser();
    List<Callable<TestResponse>> calls = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      calls.add(() -> ann.post("/rooms", direct(bob)));
      calls.add(() -> bob.post("/rooms", direct(ann)));
    }

    List<TestResponse> replies = new ArrayList<>();
    try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<TestResponse> call : callers.invokeAll(calls)) {
        replies.add(call.get());
      }
    }

    assertThat(replies.stream().filter(reply -> reply.status() == 201)).hasSize(1);
    assertThat(replies.stream().map(RoomsIT::id).distinct()).hasSize(1);
  }

  @Test
  void shouldRequireExactlyOnePeerForDirectRoom() {
    ApiUser ann = api.createUser();
    List<List<String>> wrong =
        List.of(
            List.of(),
            List.of(ann.id()),
            List.of(api.createUser().id(), api.createUser().id()),
            List.of("1"),
            List.of("x"));

    for (List<String> members : wrong) {
      TestResponse reply = ann.post("/rooms", Map.of("room_type", "direct", "member_ids", members));
      assertThat(reply.status()).as(members.toString()).isEqualTo(422);
    }
  }

  @Test
  void shouldMakeCreatorOwnerOfGroup() {
    ApiUser ann = api.createUser();
    ApiUser bob = api.createUser();

    TestResponse created =
        ann.post(
            "/rooms",
            Map.of(
                "room_type",
                "group",
                "name",
                " Hanami ",
                "member_ids",
                List.of(bob.id(), bob.id(), ann.id())));

    assertThat(created.status()).isEqualTo(201);
    assertThat(created.text("name")).isEqualTo("Hanami");
    assertThat(created.text("role")).isEqualTo("owner");
    assertThat(created.json().get("members_count").intValue()).isEqualTo(2);
    assertThat(created.json().has("last_message")).isFalse();
    assertThat(created.json().has("peer")).isFalse();
    assertThat(ann.get("/rooms/" + id(created)).json()).isEqualTo(created.json());
    assertThat(bob.get("/rooms/" + id(created)).text("role")).isEqualTo("member");
    assertThat(api.deliveries.changesOf(id(created)))
        .singleElement()
        .isInstanceOfSatisfying(
            RoomChange.MembersAdded.class,
            added ->
                assertThat(added.users()).containsExactlyInAnyOrder(ann.userId(), bob.userId()));
  }

  @Test
  void shouldUseDefaultNameForUnnamedChannel() {
    ApiUser ann = api.createUser();

    TestResponse group = ann.post("/rooms", Map.of("room_type", "group"));
    TestResponse channel = ann.post("/rooms", Map.of("room_type", "channel"));
    TestResponse named = ann.post("/rooms", Map.of("room_type", "channel", "name", "news"));

    assertThat(group.status()).isEqualTo(201);
    assertThat(group.json().get("name").isNull()).isTrue();
    assertThat(channel.status()).isEqualTo(201);
    assertThat(channel.text("name")).isEqualTo("channel");
    assertThat(named.status()).isEqualTo(201);
    for (String name : List.of("", "  ", "a\nb", "x".repeat(101), "\u200b\u3164")) {
      TestResponse bad = ann.post("/rooms", Map.of("room_type", "group", "name", name));
      assertThat(bad.status()).as(name).isEqualTo(422);
    }
    assertThat(ann.post("/rooms", Map.of("room_type", "cave")).status()).isEqualTo(422);
    assertThat(ann.post("/rooms", Map.of()).status()).isEqualTo(422);
  }

  @Test
  void shouldPaginateRoomsByLatestActivity() {
    ApiUser ann = api.createUser();
    ApiUser bob = api.createUser();
    List<RoomId> groups = IntStream.range(0, 5).mapToObj(i -> api.createGroup(ann, bob)).toList();
    RoomId direct = api.createDirectRoom(ann, bob);
    ApiFixture.sendMessages(bob, groups.get(1), 3);
    ApiFixture.sendMessages(bob, groups.get(3), 1);
    ann.post("/rooms/" + groups.get(1) + "/read", Map.of("seq", 2));

    List<JsonNode> listed = pages(ann, 2);

    assertThat(listed.stream().map(room -> room.get("room_id").textValue()))
        .containsExactly(
            groups.get(3).toString(),
            groups.get(1).toString(),
            direct.toString(),
            groups.get(4).toString(),
            groups.get(2).toString(),
            groups.get(0).toString());
    JsonNode second = listed.get(1);
    assertThat(second.get("last_seq").longValue()).isEqualTo(3);
    assertThat(second.get("read_seq").longValue()).isEqualTo(2);
    assertThat(second.get("unread").longValue()).isEqualTo(1);
    assertThat(second.get("last_message").get("content").textValue()).isEqualTo("m3");
    assertThat(listed.get(2).get("peer").get("user_id").textValue()).isEqualTo(bob.id());
    assertThat(listed.get(3).has("last_message")).isFalse();
    assertThat(ann.get("/rooms/" + groups.get(1)).json()).isEqualTo(second);
    assertThat(pages(ann, 500)).isEqualTo(listed);
    assertThat(pages(ann, 6)).isEqualTo(listed);
  }

  private static List<JsonNode> pages(ApiUser person, int limit) {
    List<JsonNode> rooms = new ArrayList<>();
    @Nullable String cursor = null;
    do {
      TestResponse page =
          person.get("/rooms?limit=" + limit + (cursor == null ? "" : "&cursor=" + cursor));
      JsonNode listed = page.json().get("rooms");
      assertThat(listed.size()).isLessThanOrEqualTo(limit);
      listed.forEach(rooms::add);
      cursor = page.json().path("next_cursor").textValue();
    } while (cursor != null);
    return rooms;
  }

  @Test
  void shouldRejectInvalidLimitOrCursor() {
    ApiUser ann = api.createUser();
    for (String limit : List.of("0", "501", "-1", "ten")) {
      assertThat(ann.get("/rooms?limit=" + limit).status()).as(limit).isEqualTo(422);
    }
    for (String cursor : List.of("", "x", "MjAyNg", "%00")) {
      assertThat(ann.get("/rooms?cursor=" + cursor).status()).as(cursor).isEqualTo(422);
    }
    assertThat(ann.get("/rooms").fieldValues("rooms", "room_id")).isEmpty();
  }

  @Test
  void shouldNotListARoomThatWasLeft() {
    ApiUser ann = api.createUser();
    RoomId room = api.createGroup(ann, api.createUser());

    ann.post("/rooms/" + room + "/leave");

    assertThat(ann.get("/rooms").fieldValues("rooms", "room_id")).isEmpty();
  }

  @Test
  void shouldRenameRoomAndPublishChange() {
    ApiUser ann = api.createUser();
    RoomId room = api.createGroup(ann);

    TestResponse renamed = ann.patch("/rooms/" + room, Map.of("name", " 花見 "));

    assertThat(renamed.text("name")).isEqualTo("花見");
    assertThat(ann.get("/rooms/" + room).text("name")).isEqualTo("花見");
    assertThat(api.deliveries.changesOf(room))
        .singleElement()
        .isInstanceOfSatisfying(
            RoomChange.Updated.class, updated -> assertThat(updated.room().name()).isEqualTo("花見"));
    assertThat(ann.patch("/rooms/" + room, Map.of()).text("name")).isEqualTo("花見");
    assertThat(ann.patch("/rooms/" + room, Map.of("name", "")).status()).isEqualTo(422);
    assertThat(api.deliveries.changesOf(room)).hasSize(1);
  }

  @Test
  void shouldDeleteRoomForAllMembers() {
    ApiUser ann = api.createUser();
    ApiUser bob = api.createUser();
    RoomId room = api.createGroup(ann, bob);
    ApiFixture.sendMessages(bob, room, 2);

    assertThat(ann.delete("/rooms/" + room).status()).isEqualTo(204);

    for (ApiUser person : List.of(ann, bob)) {
      assertThat(person.get("/rooms/" + room).status()).isEqualTo(404);
      assertThat(person.get("/rooms/" + room + "/messages").status()).isEqualTo(404);
      assertThat(person.post("/rooms/" + room + "/messages", ApiFixture.newMessage("x")).status())
          .isEqualTo(404);
      assertThat(person.get("/rooms").fieldValues("rooms", "room_id")).isEmpty();
    }
    assertThat(ann.delete("/rooms/" + room).status()).isEqualTo(404);
    assertThat(api.deliveries.changesOf(room)).containsExactly(new RoomChange.Deleted(room));
  }

  @Test
  void shouldSearchPublicChannels() {
    ApiUser ann = api.createUser();
    ApiUser bob = api.createUser();
    String mark = "kyoto-" + ann.id();
    RoomId tea = api.createChannel(mark + " Tea", ann);
    RoomId art = api.createChannel(mark + " art", bob);

    TestResponse found = ann.get("/channels?query=" + mark.toUpperCase(Locale.ROOT));

    assertThat(found.fieldValues("channels", "room_id"))
        .containsExactly(art.toString(), tea.toString());
    assertThat(found.fieldValues("channels", "joined")).containsExactly("false", "true");
    assertThat(ann.get("/channels?limit=1&query=" + mark).fieldValues("channels", "room_id"))
        .hasSize(1);
    assertThat(ann.get("/channels?query=" + mark + "_").fieldValues("channels", "room_id"))
        .isEmpty();
    assertThat(ann.get("/channels?limit=201").status()).isEqualTo(422);
  }

  @Test
  void shouldSearchCallersRooms() {
    ApiUser ann = api.createUser();
    RoomId tea = api.createChannel("Tea at five", ann);
    api.createChannel("coffee", ann);
    api.createChannel("tea of others", api.createUser());

    assertThat(ann.get("/rooms?query=FIVE").fieldValues("rooms", "room_id"))
        .containsExactly(tea.toString());
    assertThat(ann.get("/rooms?query=").fieldValues("rooms", "room_id")).hasSize(2);
  }

  @Test
  void shouldShowChannelToNonMemberWithoutMessages() {
    ApiUser ann = api.createUser();
    RoomId channel = api.createChannel("open", ann);
    ApiFixture.sendMessages(ann, channel, 2);

    JsonNode seen = api.createUser().get("/rooms/" + channel).json();

    assertThat(seen.get("role").isNull()).isTrue();
    assertThat(seen.get("unread").longValue()).isZero();
    assertThat(seen.has("last_message")).isFalse();
  }
}
