package io.kodama.feature.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.delivery.RoomChange;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests room administration by room owners and server administrators. */
class RoomAdminIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final ApiUser bob = api.createUser();

  private TestResponse updateRoom(RoomId room, Map<String, Object> change) {
    return api.admin().patch("/admin/rooms/" + room, change);
  }

  private List<String> listRooms(String query) {
    return api.admin().get("/admin/rooms?limit=200&" + query).fieldValues("rooms", "room_id");
  }

  private void deactivate(ApiUser person) {
    api.admin().patch("/admin/users/" + person.id(), Map.of("deactivated", true));
  }

  private TestResponse send(ApiUser person, RoomId room) {
    return person.post("/rooms/" + room + "/messages", ApiFixture.newMessage("hello"));
  }

  private JsonNode lastAuditEntry(String action) {
    return api.admin().get("/admin/audit?limit=1&action=" + action).json().at("/entries/0");
  }

  @Test
  void shouldFindRoomsByNameWithoutExposingMessages() {
    String mark = api.newUsername();
    RoomId channel = api.createChannel("お花見 " + mark, ann, bob);
    RoomId direct = api.createDirectRoom(ann, bob);
    assertThat(send(ann, channel).status()).isEqualTo(202);

    String part = URLEncoder.encode("花見 " + mark, StandardCharsets.UTF_8);
    TestResponse found = api.admin().get("/admin/rooms?query=" + part);

    JsonNode room = found.json().at("/rooms/0");
    assertThat(room.get("room_id").textValue()).isEqualTo(channel.toString());
    assertThat(room.get("members_count").intValue()).isEqualTo(2);
    assertThat(room.at("/owner/username").textValue()).isEqualTo(ann.username());
    assertThat(room.get("last_message_at").textValue()).startsWith("2");
    assertThat(found.body()).doesNotContain("hello");
    assertThat(listRooms("query=")).contains(channel.toString()).doesNotContain(direct.toString());
    assertThat(updateRoom(direct, Map.of("archived", true)).status()).isEqualTo(404);
    Map<String, ?> group = Map.of("room_type", "group", "member_ids", List.of(ann.id(), bob.id()));
    TestResponse created = api.admin().post("/admin/rooms", Map.of("rooms", List.of(group)));
    RoomId unnamed = RoomId.parse(created.fieldValues("rooms", "room_id").getFirst()).orElseThrow();
    assertThat(updateRoom(unnamed, Map.of("archived", true)).json().has("archived_at")).isTrue();
    assertThat(api.admin().delete("/admin/rooms/" + direct).status()).isEqualTo(404);
  }

  @Test
  void shouldPaginateRoomsNewestFirst() {
    RoomId first = api.createGroup(ann);
    RoomId second = api.createGroup(ann);

    TestResponse page = api.admin().get("/admin/rooms?limit=1");
    TestResponse next = api.admin().get("/admin/rooms?limit=1&cursor=" + page.text("next_cursor"));

    assertThat(page.fieldValues("rooms", "room_id")).containsExactly(second.toString());
    assertThat(next.fieldValues("rooms", "room_id")).containsExactly(first.toString());
  }

  @Test
  void shouldListTheActiveRoomsThatUsersOwn() {
    RoomId anns = api.createChannel("owned", ann, bob);
    RoomId bobs = api.createChannel("other", bob, ann);
    updateRoom(api.createChannel("archived", ann, bob), Map.of("archived", true));
    ann.post("/rooms", Map.of("room_type", "direct", "member_ids", List.of(bob.id())));
    String path = "/admin/owned-rooms?user_ids=" + ann.id();

    assertThat(api.admin().get(path).fieldValues("rooms", "name")).containsExactly("owned");
    assertThat(api.admin().get(path + "," + bob.id()).fieldValues("rooms", "room_id"))
        .containsExactly(bobs.toString(), anns.toString());
    assertThat(api.admin().get(path + ",x").status()).isEqualTo(422);
  }

  @Test
  void shouldReassignRoomOfDeactivatedOwnerToMember() {
    ApiUser owner = api.registerUser();
    RoomId room = api.createGroup(owner, ann, bob);
    api.rooms.putMember(room, bob.userId(), Role.ADMIN, ApiFixture.now());
    assertThat(listRooms("state=ownerless")).doesNotContain(room.toString());

    deactivate(owner);

    assertThat(listRooms("state=ownerless")).contains(room.toString());
    TestResponse successors = api.admin().get("/admin/rooms/" + room + "/successors");
    assertThat(successors.fieldValues("users", "user_id")).containsExactly(bob.id(), ann.id());
    assertThat(updateRoom(room, Map.of("owner_id", api.createUser().id())).status()).isEqualTo(422);
    assertThat(updateRoom(room, Map.of("owner_id", owner.id())).status()).isEqualTo(404);

    TestResponse given = updateRoom(room, Map.of("owner_id", ann.id()));

    assertThat(given.json().at("/owner/user_id").textValue()).isEqualTo(ann.id());
    assertThat(ann.get("/rooms/" + room).text("role")).isEqualTo("owner");
    assertThat(listRooms("state=ownerless")).doesNotContain(room.toString());
    assertThat(api.deliveries.membershipChangesOf(room))
        .contains(new RoomChange.RoleChanged(room, ann.userId(), Role.OWNER))
        .contains(new RoomChange.RoleChanged(room, owner.userId(), Role.ADMIN));
    JsonNode entry = lastAuditEntry("room_handed_over");
    assertThat(entry.get("target").textValue()).isEqualTo(ann.id());
    assertThat(entry.get("detail").textValue()).contains(room.toString());
  }

  @Test
  void shouldNotPassOwnershipToGuestOrDeactivatedUser() {
    ApiUser guest = api.createGuest();
    ApiUser inactive = api.createUser();
    RoomId room = api.createChannel("customer", ann, guest, inactive);
    deactivate(inactive);

    api.admin().delete("/admin/users/" + ann.id() + "?messages=keep");

    assertThat(guest.get("/rooms/" + room + "/members").fieldValues("members", "role"))
        .containsExactly("member", "member");
    assertThat(listRooms("state=ownerless")).contains(room.toString());
    assertThat(updateRoom(room, Map.of("owner_id", bob.id())).status()).isEqualTo(200);
    assertThat(bob.get("/rooms/" + room).text("role")).isEqualTo("owner");
  }

  @Test
  void shouldAssignEmptyRoomToAnyUser() {
    RoomId room = api.createChannel("left behind", ann);
    ann.post("/rooms/" + room + "/leave");

    TestResponse successors =
        api.admin().get("/admin/rooms/" + room + "/successors?query=" + bob.username());
    assertThat(successors.fieldValues("users", "user_id")).containsExactly(bob.id());
    assertThat(updateRoom(room, Map.of("owner_id", bob.id())).status()).isEqualTo(200);

    assertThat(bob.get("/rooms/" + room).text("role")).isEqualTo("owner");
    assertThat(bob.get("/rooms/" + room).text("members_count")).isEqualTo("1");
  }

  @Test
  void shouldLetOwnerTransferOwnership() {
    RoomId room = api.createGroup(ann, bob);

    TestResponse transferred =
        ann.put("/rooms/" + room + "/members/" + bob.id(), Map.of("role", "owner"));

    assertThat(transferred.status()).isEqualTo(204);
    assertThat(bob.get("/rooms/" + room).text("role")).isEqualTo("owner");
    assertThat(ann.get("/rooms/" + room).text("role")).isEqualTo("admin");
  }

  @Test
  void shouldRejectWritesToArchivedRoomUntilUnarchived() {
    String name = "archive " + api.newUsername();
    RoomId room = api.createChannel(name, ann, bob);
    Map<String, Object> message = ApiFixture.newMessage("before");
    assertThat(ann.post("/rooms/" + room + "/messages", message).status()).isEqualTo(202);
    api.rooms.putMember(room, bob.userId(), Role.ADMIN, ApiFixture.now());
    assertThat(bob.patch("/rooms/" + room, Map.of("archived", true)).status()).isEqualTo(403);

    TestResponse archived = ann.patch("/rooms/" + room, Map.of("archived", true));

    assertThat(archived.json().get("archived").booleanValue()).isTrue();
    assertThat(api.deliveries.changesOf(room))
        .last()
        .satisfies(change -> assertThat(((RoomChange.Updated) change).room().archived()).isTrue());
    TestResponse refused = send(bob, room);
    assertThat(refused.status()).isEqualTo(403);
    assertThat(refused.text("detail")).contains("archived");
    assertThat(ann.post("/rooms/" + room + "/messages", message).status())
        .as("a retry of a stored message")
        .isEqualTo(202);
    String said = "/rooms/" + room + "/messages/1";
    assertThat(ann.patch(said, Map.of("content", "after")).status()).isEqualTo(403);
    assertThat(ann.put(said + "/reactions/x", "").status()).isEqualTo(403);
    assertThat(bob.get("/rooms/" + room + "/messages").fieldValues("messages", "content"))
        .containsExactly("before");
    assertThat(bob.post("/rooms/" + room + "/read", Map.of("seq", 1)).status()).isEqualTo(204);
    assertThat(listRooms("state=archived")).contains(room.toString());
    assertThat(listRooms("state=live")).doesNotContain(room.toString());
    assertThat(channels("")).doesNotContain(room.toString());
    assertThat(channels(name)).containsExactly(room.toString());
    assertThat(lastAuditEntry("room_archived").get("detail").textValue()).isEqualTo(name);

    assertThat(updateRoom(room, Map.of("archived", false)).json().has("archived_at")).isFalse();

    assertThat(send(bob, room).status()).isEqualTo(202);
    assertThat(lastAuditEntry("room_restored").get("user_id").textValue())
        .isEqualTo(api.admin().id());
  }

  private List<String> channels(String name) {
    String query = URLEncoder.encode(name, StandardCharsets.UTF_8);
    return bob.get("/channels?limit=200&query=" + query).fieldValues("channels", "room_id");
  }

  @Test
  void shouldDeleteAnyRoomAndAuditItsName() {
    RoomId room = api.createChannel("old prices", ann, bob);

    assertThat(api.admin().delete("/admin/rooms/" + room).status()).isEqualTo(204);

    assertThat(ann.get("/rooms/" + room).status()).isEqualTo(404);
    assertThat(listRooms("query=")).doesNotContain(room.toString());
    assertThat(api.deliveries.changesOf(room)).last().isEqualTo(new RoomChange.Deleted(room));
    assertThat(lastAuditEntry("room_deleted").get("detail").textValue()).isEqualTo("old prices");
    assertThat(api.admin().delete("/admin/rooms/" + room).status()).isEqualTo(404);
  }

  @Test
  void shouldRejectInvalidParameters() {
    RoomId room = api.createGroup(ann);

    assertThat(api.admin().get("/admin/rooms?state=lost").status()).isEqualTo(422);
    assertThat(api.admin().get("/admin/rooms?cursor=x").status()).isEqualTo(422);
    for (Map<String, Object> wrong :
        List.<Map<String, Object>>of(
            Map.of("owner_id", "x"), Map.of("owner_id", 1), Map.of("archived", "yes"))) {
      assertThat(updateRoom(room, wrong).status()).as(wrong.toString()).isEqualTo(422);
    }
  }
}
