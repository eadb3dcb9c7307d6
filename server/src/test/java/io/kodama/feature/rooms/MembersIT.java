package io.kodama.feature.rooms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.AuthorizationIT;
import io.kodama.app.api.TestResponse;
import io.kodama.core.delivery.RoomChange;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests joining, leaving and role changes. {@link AuthorizationIT} covers the permissions. */
class MembersIT {

  private final ApiFixture api = ApiFixture.shared();

  private static String path(RoomId room, ApiUser person) {
    return "/rooms/" + room + "/members/" + person.id();
  }

  @Test
  void shouldPaginateMembers() {
    List<ApiUser> users = api.createUsers(7);
    ApiUser ann = users.getFirst();
    RoomId room = api.createGroup(ann, users.toArray(ApiUser[]::new));
    ApiFixture.sendMessages(ann, room, 2);
    users.get(1).post("/rooms/" + room + "/read", Map.of("seq", 1));

    List<JsonNode> members = new ArrayList<>();
    @Nullable String cursor = null;
    do {
      TestResponse page =
          ann.get(
              "/rooms/" + room + "/members?limit=3" + (cursor == null ? "" : "&cursor=" + cursor));
      page.json().get("members").forEach(members::add);
      cursor = page.json().path("next_cursor").textValue();
    } while (cursor != null);

    assertThat(members.stream().map(member -> member.get("user_id").textValue()))
        .containsExactlyElementsOf(users.stream().map(ApiUser::id).toList());
    assertThat(members.getFirst().get("role").textValue()).isEqualTo("owner");
    assertThat(members.get(1).get("role").textValue()).isEqualTo("member");
    assertThat(members.get(1).get("read_seq").longValue()).isEqualTo(1);
    assertThat(members.get(1).get("username").textValue()).isEqualTo(users.get(1).username());
    for (String bad : List.of("limit=0", "limit=501", "cursor=x", "cursor=0", "cursor=")) {
      assertThat(ann.get("/rooms/" + room + "/members?" + bad).status()).as(bad).isEqualTo(422);
    }
  }

  @Test
  void shouldAddMemberAndPublishChange() {
    ApiUser ann = api.createUser();
    ApiUser bob = api.createUser();
    RoomId room = api.createGroup(ann);

    assertThat(ann.put(path(room, bob), Map.of("role", "member")).status()).isEqualTo(204);
    assertThat(ann.put(path(room, bob), Map.of("role", "member")).status()).isEqualTo(204);

    assertThat(bob.get("/rooms/" + room).json().get("members_count").intValue()).isEqualTo(2);
    assertThat(api.deliveries.membershipChangesOf(room))
        .singleElement()
        .isInstanceOfSatisfying(
            RoomChange.MembersAdded.class,
            added -> {
              assertThat(added.users()).containsExactly(bob.userId());
              assertThat(added.room().membersCount()).isEqualTo(2);
            });
  }

  @Test
  void shouldChangeRoleAndPublishChange() {
    ApiUser ann = api.createUser();
    ApiUser bob = api.createUser();
    RoomId room = api.createGroup(ann, bob);

    ann.put(path(room, bob), Map.of("role", "admin"));

    assertThat(bob.get("/rooms/" + room).text("role")).isEqualTo("admin");
    assertThat(api.deliveries.membershipChangesOf(room))
        .containsExactly(new RoomChange.RoleChanged(room, bob.userId(), Role.ADMIN));
  }

  @Test
  void shouldRejectUnknownRoleOrUser() {
    ApiUser ann = api.createUser();
    ApiUser bob = api.createUser();
    RoomId room = api.createGroup(ann, bob);

    for (Object body : List.of(Map.of("role", "boss"), Map.of("role", "x"), Map.of(), "")) {
      assertThat(ann.put(path(room, bob), body).status()).as(body.toString()).isEqualTo(422);
    }
    for (String user : List.of("1", "0", "x", "0" + bob.id(), "99999999999999999999")) {
      TestResponse reply = ann.put("/rooms/" + room + "/members/" + user, Map.of("role", "member"));
      assertThat(reply.status()).as(user).isEqualTo(404);
      assertThat(ann.delete("/rooms/" + room + "/members/" + user).status()).isEqualTo(404);
    }
  }

  @Test
  void shouldRevokeAccessImmediatelyWhenMemberIsRemoved() {
    ApiUser ann = api.createUser();
    ApiUser bob = api.createUser();
    RoomId room = api.createGroup(ann, bob);

    assertThat(ann.delete(path(room, bob)).status()).isEqualTo(204);

    assertThat(bob.get("/rooms/" + room).status()).isEqualTo(404);
    assertThat(bob.post("/rooms/" + room + "/messages", ApiFixture.newMessage("x")).status())
        .isEqualTo(404);
    assertThat(api.deliveries.membershipChangesOf(room))
        .containsExactly(new RoomChange.MembersRemoved(room, List.of(bob.userId())));
    assertThat(ann.delete(path(room, bob)).status()).isEqualTo(404);
  }

  @Test
  void shouldTransferOwnershipWhenOwnerLeaves() {
    ApiUser ann = api.createUser();
    ApiUser bob = api.createUser();
    ApiUser eve = api.createUser();
    RoomId room = api.createGroup(ann, bob, eve);
    ann.put(path(room, eve), Map.of("role", "admin"));

    assertThat(ann.post("/rooms/" + room + "/leave").status()).isEqualTo(204);

    assertThat(eve.get("/rooms/" + room).text("role")).isEqualTo("owner");
    assertThat(api.deliveries.membershipChangesOf(room))
        .contains(
            new RoomChange.MembersRemoved(room, List.of(ann.userId())),
            new RoomChange.RoleChanged(room, eve.userId(), Role.OWNER));
    assertThat(bob.get("/rooms/" + room).text("role")).isEqualTo("member");
  }

  @Test
  void shouldJoinChannelIdempotentlyAndPublishChange() {
    ApiUser ann = api.createUser();
    ApiUser bob = api.createUser();
    RoomId channel = api.createChannel("tea", ann);

    assertThat(bob.post("/rooms/" + channel + "/join").status()).isEqualTo(204);
    assertThat(bob.post("/rooms/" + channel + "/join", "any body").status()).isEqualTo(204);

    assertThat(bob.get("/rooms/" + channel).text("role")).isEqualTo("member");
    assertThat(ann.get("/rooms/" + channel).json().get("members_count").intValue()).isEqualTo(2);
    assertThat(api.deliveries.membershipChangesOf(channel)).hasSize(1);
    assertThat(bob.post("/rooms/" + channel + "/leave").status()).isEqualTo(204);
    assertThat(bob.post("/rooms/" + channel + "/leave").status()).isEqualTo(404);
  }

  @Test
  void shouldPublishRoomUpdateWhenMemberIsAdded() {
    ApiUser ann = api.createUser();
    ApiUser bob = api.createUser();
    RoomId room = api.createGroup(ann);

    ann.put(path(room, bob), Map.of("role", "member"));

    await()
        .untilAsserted(
            () ->
                assertThat(api.deliveries.changesOf(room))
                    .last()
                    .isInstanceOfSatisfying(
                        RoomChange.Updated.class,
                        updated -> assertThat(updated.room().membersCount()).isEqualTo(2)));
  }
}
