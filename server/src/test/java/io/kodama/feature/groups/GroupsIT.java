package io.kodama.feature.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.store.Actor;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Sql;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the group routes and the rooms of groups. */
class GroupsIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser admin = api.admin();
  private final List<ApiUser> users = api.createUsers(3);
  private final ApiUser owner = users.get(0);
  private final ApiUser ann = users.get(1);
  private final ApiUser bob = users.get(2);
  private final RoomId room = api.createChannel("sales", owner);

  private TestResponse create(String handle, RoomId... rooms) {
    return admin.post(
        "/admin/groups",
        Map.of(
            "handle",
            handle,
            "name",
            "営業 " + handle,
            "room_ids",
            Stream.of(rooms).map(RoomId::toString).toList()));
  }

  /** Returns the path of a new group that is linked to the room. */
  private String groupOf(ApiUser... members) {
    String path = "/admin/groups/" + create(api.newUsername(), room).text("group_id");
    for (ApiUser member : members) {
      assertThat(admin.put(path + "/members/" + member.id(), "").status()).isEqualTo(204);
    }
    return path;
  }

  private void assertMembers(ApiUser... expected) {
    await()
        .pollInterval(Duration.ofMillis(5))
        .until(() -> new RoomSyncStore(api.database).nextRoom(0).isEmpty());
    assertThat(owner.get("/rooms/" + room + "/members").fieldValues("members", "user_id"))
        .containsExactlyInAnyOrderElementsOf(Stream.of(expected).map(ApiUser::id).toList());
    assertThat(api.rooms.find(room).orElseThrow().membersCount()).isEqualTo(expected.length);
  }

  @Test
  void shouldListGroupsAndShowRoomsOnlyToAdministrators() {
    String path = groupOf(ann, bob, ann);
    String handle = api.newUsername() + "x";
    TestResponse renamed = admin.patch(path, Map.of("handle", handle));
    assertThat(renamed.json().get("members_count").intValue()).isEqualTo(2);
    assertThat(renamed.text("source")).isEqualTo("local");
    assertThat(admin.get("/groups?query=" + handle).json().get("groups"))
        .containsExactly(renamed.json());
    assertThat(ann.get("/groups?query=" + handle).body())
        .contains(handle)
        .doesNotContain("room_ids");
    assertThat(ann.get("/users/me/groups").fieldValues("groups", "handle")).containsExactly(handle);

    String members = "/groups/" + renamed.text("group_id") + "/members?limit=1";
    TestResponse first = ann.get(members);
    assertThat(first.fieldValues("users", "user_id")).containsExactly(bob.id());
    assertThat(
            ann.get(members + "&cursor=" + first.text("next_cursor"))
                .fieldValues("users", "user_id"))
        .containsExactly(ann.id());

    api.updateUser(bob, "guest", true);
    assertThat(bob.get("/groups").status()).isEqualTo(403);
    assertThat(bob.get(members).status()).isEqualTo(403);
    assertThat(bob.get("/users/me/groups").json().get("groups")).isEmpty();
    assertThat(admin.delete(path).status()).isEqualTo(204);
    assertThat(ann.get(members).status()).isEqualTo(404);
  }

  @Test
  void shouldRejectInvalidGroups() {
    for (String handle : List.of("all", "HERE", "ａｌｌ", "", "a b", "x".repeat(65))) {
      assertThat(create(handle).status()).as(handle).isEqualTo(422);
    }
    assertThat(create(api.newUsername(), api.createDirectRoom(ann, bob)).status()).isEqualTo(422);
    assertThat(create(api.newUsername(), new RoomId(7)).status()).isEqualTo(422);
    assertThat(admin.patch(groupOf(), Map.of("name", " ")).status()).isEqualTo(422);
    assertThat(admin.put(groupOf() + "/members/7", "").status()).isEqualTo(404);
  }

  @Test
  void shouldShareNamespaceWithUsersAndBots() {
    String handle = api.newUsername();
    String path = "/admin/groups/" + create(handle).text("group_id");
    Map<String, Object> account =
        Map.of(
            "username",
            handle.toUpperCase(Locale.ROOT),
            "display_name",
            "A",
            "password",
            ApiFixture.PASSWORD,
            "rights",
            List.of("read"));
    assertThat(
            List.of(
                create(handle),
                create(ann.username()),
                admin.patch(path, Map.of("handle", ann.username())),
                api.client.call(null, "POST", "/auth/register", account),
                admin.post("/admin/bots", account),
                admin.post(
                    "/admin/users",
                    Map.of("users", List.of(Map.of("username", handle.toUpperCase(Locale.ROOT)))))))
        .extracting(TestResponse::code)
        .containsOnly("username_taken");
    admin.delete(path);
    assertThat(create(handle).status()).isEqualTo(201);
  }

  @Test
  void shouldRejectUserWhileHandleIsBeingCommitted() {
    String handle = api.newUsername();
    Sql waiting = Sql.parse("SELECT FROM pg_locks WHERE locktype = 'advisory' AND NOT granted");
    var response =
        new GroupStore(api.database)
            .change(
                Actor.OPERATOR,
                ApiFixture.now(),
                writer -> {
                  writer.createLocal(room.value(), handle, "Sales");
                  var pending =
                      CompletableFuture.supplyAsync(
                          () ->
                              admin.post(
                                  "/admin/users",
                                  Map.of("users", List.of(Map.of("username", handle)))));
                  await().until(() -> waiting.on(writer.connection()).exists());
                  return pending;
                });
    assertThat(response.join().code()).isEqualTo("username_taken");
  }

  @Test
  void shouldAddAndRemoveMembersAndPublishIt() {
    String group = groupOf(ann, bob);
    assertMembers(owner, ann, bob);
    admin.delete(group + "/members/" + ann.id());
    assertMembers(owner, bob);
    admin.patch(group, Map.of("room_ids", List.of()));
    assertMembers(owner);
    admin.patch(group, Map.of("room_ids", List.of(room.toString())));
    assertMembers(owner, bob);
    admin.delete(group);
    assertMembers(owner);
    assertThat(api.deliveries.changesOf(room))
        .contains(new RoomChange.MembersRemoved(room, List.of(ann.userId())))
        .hasAtLeastOneElementOfType(RoomChange.MembersAdded.class);
  }

  @Test
  void shouldNotAddMemberAgainWhoLeft() {
    String group = groupOf(ann);
    assertMembers(owner, ann);
    ann.post("/rooms/" + room + "/leave");
    admin.put(group + "/members/" + ann.id(), "");
    groupOf(ann, bob);
    admin.delete(group);
    assertMembers(owner, bob);
  }

  @Test
  void shouldKeepEarlierMembersAndMembersOfAnotherGroup() {
    ann.post("/rooms/" + room + "/join");
    String first = groupOf(ann, bob);
    String second = groupOf(bob);
    assertMembers(owner, ann, bob);
    admin.delete(first);
    assertMembers(owner, ann, bob);
    admin.delete(second);
    assertMembers(owner, ann);
  }

  @Test
  void shouldKeepMembersWhoLaterJoinedOrWereMadeDirect() {
    String group = groupOf(ann, bob);
    assertMembers(owner, ann, bob);
    ann.post("/rooms/" + room + "/join");
    owner.put("/rooms/" + room + "/direct-members/" + bob.id(), "");
    admin.delete(group);
    assertMembers(owner, ann, bob);
  }

  @Test
  void shouldRemoveOwnerAndSkipBannedUser() {
    api.database
        .query(Sql.parse("INSERT INTO room_bans (room_id, user_id) VALUES (:room, :user)"))
        .set("room", room)
        .set("user", bob.userId())
        .update();
    String group = groupOf(ann, bob);
    assertMembers(owner, ann);
    owner.put("/rooms/" + room + "/members/" + ann.id(), Map.of("role", "owner"));
    admin.delete(group);
    assertMembers(owner);
    await()
        .until(
            () ->
                api.deliveries
                    .changesOf(room)
                    .contains(new RoomChange.RoleChanged(room, owner.userId(), Role.OWNER)));
  }

  @Test
  void shouldEndInvitationsAndOutgoingWebhooksOfFormerGroupMember() {
    String group = groupOf(ann);
    assertMembers(owner, ann);
    owner.put("/rooms/" + room + "/members/" + ann.id(), Map.of("role", "admin"));
    String code = ann.post("/invites", Map.of("room_ids", List.of(room.toString()))).text("code");
    String webhooks = "/rooms/" + room + "/outgoing-webhooks";
    ann.post(webhooks, Map.of("url", "http://127.0.0.1:1/events"));

    admin.delete(group);
    assertMembers(owner);
    ann.post("/invites/" + code + "/accept");
    bob.post("/invites/" + code + "/accept");

    assertMembers(owner);
    assertThat(owner.get(webhooks).json().findValuesAsText("paused"))
        .containsExactly("owner_lost_access");
  }

  @Test
  void shouldHideSourcesFromGuestsAndBots() {
    ApiUser guest = api.createGuest();
    ApiUser bot = api.createBot("read");
    groupOf(ann, guest);
    String members = "/rooms/" + room + "/members";
    owner.put(members + "/" + bot.id(), Map.of("role", "member"));
    assertMembers(owner, ann, guest, bot);

    assertThat(ann.get(members).json().findValues("sources")).hasSize(4);
    assertThat(guest.get(members).body()).contains(ann.id()).doesNotContain("sources");
    assertThat(bot.get(members).body()).contains(ann.id()).doesNotContain("sources");
  }

  @Test
  void shouldRemoveDeletedUserFromGroups() {
    String group = groupOf(ann, bob);
    assertThat(admin.delete("/admin/users/" + ann.id() + "?messages=keep").status()).isEqualTo(204);
    assertThat(admin.get(group + "/members").fieldValues("users", "user_id"))
        .containsExactly(bob.id());
    assertMembers(owner, bob);
  }
}
