package io.kodama.feature.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.Person;
import io.kodama.app.api.Reply;
import io.kodama.core.delivery.RoomChange;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests room administration by room owners and server administrators. */
class RoomCareIT {

  private final ApiFixture api = ApiFixture.shared();
  private final Person ann = api.person();
  private final Person bob = api.person();

  private Reply care(RoomId room, Map<String, Object> change) {
    return api.admin().patch("/admin/rooms/" + room, change);
  }

  private List<String> listed(String query) {
    return api.admin().get("/admin/rooms?limit=200&" + query).each("rooms", "room_id");
  }

  private void deactivate(Person person) {
    api.admin().patch("/admin/users/" + person.id(), Map.of("deactivated", true));
  }

  private Reply say(Person person, RoomId room) {
    return person.post("/rooms/" + room + "/messages", ApiFixture.message("hello"));
  }

  private JsonNode lastLogged(String action) {
    return api.admin().get("/admin/audit?limit=1&action=" + action).json().at("/entries/0");
  }

  @Test
  void shouldFindChannelsAndGroupsByAnyPartOfTheirNamesButNothingOfWhatIsSaid() {
    String mark = api.newName();
    RoomId channel = api.channel("お花見 " + mark, ann, bob);
    RoomId direct = api.direct(ann, bob);
    assertThat(say(ann, channel).status()).isEqualTo(202);

    String part = URLEncoder.encode("花見 " + mark, StandardCharsets.UTF_8);
    Reply found = api.admin().get("/admin/rooms?query=" + part);

    JsonNode room = found.json().at("/rooms/0");
    assertThat(room.get("room_id").textValue()).isEqualTo(channel.toString());
    assertThat(room.get("members_count").intValue()).isEqualTo(2);
    assertThat(room.at("/owner/username").textValue()).isEqualTo(ann.username());
    assertThat(room.get("last_message_at").textValue()).startsWith("2");
    assertThat(found.body()).doesNotContain("hello");
    assertThat(listed("query=")).contains(channel.toString()).doesNotContain(direct.toString());
    assertThat(care(direct, Map.of("archived", true)).status()).isEqualTo(404);
    Reply group = ann.post("/rooms", Map.of("room_type", "group", "member_ids", List.of(bob.id())));
    RoomId unnamed = RoomId.parse(group.text("room_id")).orElseThrow();
    assertThat(care(unnamed, Map.of("archived", true)).json().has("archived_at")).isTrue();
    assertThat(api.admin().delete("/admin/rooms/" + direct).status()).isEqualTo(404);
  }

  @Test
  void shouldListTheNewestFirstPageByPage() {
    RoomId first = api.group(ann);
    RoomId second = api.group(ann);

    Reply page = api.admin().get("/admin/rooms?limit=1");
    Reply next = api.admin().get("/admin/rooms?limit=1&cursor=" + page.text("next_cursor"));

    assertThat(page.each("rooms", "room_id")).containsExactly(second.toString());
    assertThat(next.each("rooms", "room_id")).containsExactly(first.toString());
  }

  @Test
  void shouldGiveARoomWhoseOwnerHasLeftTheCompanyToSomebodyInIt() {
    Person owner = api.registered();
    RoomId room = api.group(owner, ann, bob);
    api.rooms.putMember(room, bob.userId(), Role.ADMIN, ApiFixture.now());
    assertThat(listed("state=ownerless")).doesNotContain(room.toString());

    deactivate(owner);

    assertThat(listed("state=ownerless")).contains(room.toString());
    Reply successors = api.admin().get("/admin/rooms/" + room + "/successors");
    assertThat(successors.each("users", "user_id")).containsExactly(bob.id(), ann.id());
    assertThat(care(room, Map.of("owner_id", api.person().id())).status()).isEqualTo(422);
    assertThat(care(room, Map.of("owner_id", owner.id())).status()).isEqualTo(404);

    Reply given = care(room, Map.of("owner_id", ann.id()));

    assertThat(given.json().at("/owner/user_id").textValue()).isEqualTo(ann.id());
    assertThat(ann.get("/rooms/" + room).text("role")).isEqualTo("owner");
    assertThat(listed("state=ownerless")).doesNotContain(room.toString());
    assertThat(api.heard.membersOf(room))
        .contains(new RoomChange.RoleChanged(room, ann.userId(), Role.OWNER))
        .contains(new RoomChange.RoleChanged(room, owner.userId(), Role.ADMIN));
    JsonNode entry = lastLogged("room_handed_over");
    assertThat(entry.get("target").textValue()).isEqualTo(ann.id());
    assertThat(entry.get("detail").textValue()).contains(room.toString());
  }

  @Test
  void shouldGiveAnEmptyRoomToAnybody() {
    RoomId room = api.channel("left behind", ann);
    ann.post("/rooms/" + room + "/leave");

    Reply successors =
        api.admin().get("/admin/rooms/" + room + "/successors?query=" + bob.username());
    assertThat(successors.each("users", "user_id")).containsExactly(bob.id());
    assertThat(care(room, Map.of("owner_id", bob.id())).status()).isEqualTo(200);

    assertThat(bob.get("/rooms/" + room).text("role")).isEqualTo("owner");
    assertThat(bob.get("/rooms/" + room).text("members_count")).isEqualTo("1");
  }

  @Test
  void shouldLetTheOwnerHandARoomOver() {
    RoomId room = api.group(ann, bob);

    Reply handed = ann.put("/rooms/" + room + "/members/" + bob.id(), Map.of("role", "owner"));

    assertThat(handed.status()).isEqualTo(204);
    assertThat(bob.get("/rooms/" + room).text("role")).isEqualTo("owner");
    assertThat(ann.get("/rooms/" + room).text("role")).isEqualTo("admin");
  }

  @Test
  void shouldLetNobodyWriteInAnArchivedRoomUntilItComesBack() {
    String name = "archive " + api.newName();
    RoomId room = api.channel(name, ann, bob);
    Map<String, Object> message = ApiFixture.message("before");
    assertThat(ann.post("/rooms/" + room + "/messages", message).status()).isEqualTo(202);
    api.rooms.putMember(room, bob.userId(), Role.ADMIN, ApiFixture.now());
    assertThat(bob.patch("/rooms/" + room, Map.of("archived", true)).status()).isEqualTo(403);

    Reply archived = ann.patch("/rooms/" + room, Map.of("archived", true));

    assertThat(archived.json().get("archived").booleanValue()).isTrue();
    assertThat(api.heard.changesOf(room))
        .last()
        .satisfies(change -> assertThat(((RoomChange.Updated) change).room().archived()).isTrue());
    Reply refused = say(bob, room);
    assertThat(refused.status()).isEqualTo(403);
    assertThat(refused.text("detail")).contains("archived");
    assertThat(ann.post("/rooms/" + room + "/messages", message).status())
        .as("a repeat of what was kept")
        .isEqualTo(202);
    String said = "/rooms/" + room + "/messages/1";
    assertThat(ann.patch(said, Map.of("content", "after")).status()).isEqualTo(403);
    assertThat(ann.put(said + "/reactions/x", "").status()).isEqualTo(403);
    assertThat(bob.get("/rooms/" + room + "/messages").each("messages", "content"))
        .containsExactly("before");
    assertThat(bob.post("/rooms/" + room + "/read", Map.of("seq", 1)).status()).isEqualTo(204);
    assertThat(listed("state=archived")).contains(room.toString());
    assertThat(listed("state=live")).doesNotContain(room.toString());
    assertThat(channels("")).doesNotContain(room.toString());
    assertThat(channels(name)).containsExactly(room.toString());
    assertThat(lastLogged("room_archived").get("detail").textValue()).isEqualTo(name);

    assertThat(care(room, Map.of("archived", false)).json().has("archived_at")).isFalse();

    assertThat(say(bob, room).status()).isEqualTo(202);
    assertThat(lastLogged("room_restored").get("user_id").textValue()).isEqualTo(api.admin().id());
  }

  private List<String> channels(String name) {
    String query = URLEncoder.encode(name, StandardCharsets.UTF_8);
    return bob.get("/channels?limit=200&query=" + query).each("channels", "room_id");
  }

  @Test
  void shouldDeleteARoomOfOthersAndSayWhichItWas() {
    RoomId room = api.channel("old prices", ann, bob);

    assertThat(api.admin().delete("/admin/rooms/" + room).status()).isEqualTo(204);

    assertThat(ann.get("/rooms/" + room).status()).isEqualTo(404);
    assertThat(listed("query=")).doesNotContain(room.toString());
    assertThat(api.heard.changesOf(room)).last().isEqualTo(new RoomChange.Deleted(room));
    assertThat(lastLogged("room_deleted").get("detail").textValue()).isEqualTo("old prices");
    assertThat(api.admin().delete("/admin/rooms/" + room).status()).isEqualTo(404);
  }

  @Test
  void shouldRefuseWhatMeansNothing() {
    RoomId room = api.group(ann);

    assertThat(api.admin().get("/admin/rooms?state=lost").status()).isEqualTo(422);
    assertThat(api.admin().get("/admin/rooms?cursor=x").status()).isEqualTo(422);
    for (Map<String, Object> wrong :
        List.<Map<String, Object>>of(
            Map.of("owner_id", "x"), Map.of("owner_id", 1), Map.of("archived", "yes"))) {
      assertThat(care(room, wrong).status()).as(wrong.toString()).isEqualTo(422);
    }
  }
}
