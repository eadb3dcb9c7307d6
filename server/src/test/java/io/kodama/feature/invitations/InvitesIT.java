package io.kodama.feature.invitations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.config.TeamConfig.PermittedUsers;
import io.kodama.platform.config.TeamConfig.RegistrationPolicy;
import io.kodama.platform.config.TeamOverrides;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** Tests registration policies and invitations. */
class InvitesIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();

  private static TeamOverrides with(RegistrationPolicy registration, PermittedUsers invites) {
    return new TeamOverrides(
        Optional.of("Hanami"),
        Optional.of(registration),
        Optional.of(invites),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private TestResponse register(ValidatingApiClient server, String name, String invite) {
    Map<String, Object> account = new HashMap<>();
    account.put("username", name);
    account.put("password", ApiFixture.PASSWORD);
    if (!invite.isEmpty()) {
      account.put("invite", invite);
    }
    return server.call(null, "POST", "/auth/register", account);
  }

  private TestResponse getInvitation(String code) {
    return api.client.call(null, "GET", "/invites/" + code);
  }

  private ApiUser registered(TestResponse reply) {
    assertThat(reply.status()).as(reply.body()).isEqualTo(201);
    JsonNode user = reply.json().get("user");
    return new ApiUser(
        api.client,
        UserId.parse(user.get("user_id").textValue()).orElseThrow(),
        user.get("username").textValue(),
        reply.text("access_token"));
  }

  @Test
  void shouldDescribeInvitationAndJoinItsRooms() {
    RoomId room = api.createGroup(ann);
    TestResponse created =
        ann.post(
            "/invites",
            Map.of("room_ids", List.of(room.toString()), "uses", 2, "expires_in", 3600));
    String code = created.text("code");

    assertThat(created.text("url")).isEqualTo(api.client.base() + "/invite/" + code);
    JsonNode invitation = getInvitation(code).json();
    assertThat(invitation.get("invited_by").textValue()).isEqualTo(ann.username());
    assertThat(invitation.at("/rooms/0/name").textValue()).isEqualTo("group");

    ApiUser bob = registered(register(api.client, api.newUsername(), code));

    assertThat(bob.get("/rooms").fieldValues("rooms", "room_id")).containsExactly(room.toString());
    JsonNode kept = ann.get("/invites").json().get("invites").get(0);
    assertThat(kept.get("uses_left").intValue()).isEqualTo(1);
    assertThat(kept.has("code") || kept.has("url")).isFalse();
  }

  @Test
  void shouldRegisterOnlyInvitedUsers() {
    ValidatingApiClient server = api.serve(with(RegistrationPolicy.INVITE, PermittedUsers.MEMBERS));
    ApiUser host = ann.withClient(server);
    String code = host.post("/invites", Map.of()).text("code");

    assertThat(register(server, api.newUsername(), "").code()).isEqualTo("registration_closed");
    assertThat(register(server, api.newUsername(), "nonsense").code()).isEqualTo("invite_invalid");
    assertThat(register(server, api.newUsername(), code).status()).isEqualTo(201);
    assertThat(server.call(null, "GET", "/invites/" + code).text("name")).isEqualTo("Hanami");
    // Also with open registration: a user who received a link needs to know that it is invalid.
    assertThat(register(api.client, api.newUsername(), "nonsense").code())
        .isEqualTo("invite_invalid");
  }

  @Test
  void shouldRejectInvitationWhenRegistrationIsClosed() {
    ValidatingApiClient server = api.serve(with(RegistrationPolicy.CLOSED, PermittedUsers.MEMBERS));
    String code = ann.post("/invites", Map.of("uses", 1)).text("code");

    TestResponse rejected = register(server, api.newUsername(), code);

    assertThat(rejected.status()).isEqualTo(403);
    assertThat(rejected.code()).isEqualTo("registration_closed");
    assertThat(getInvitation(code).status()).isEqualTo(200);
  }

  @Test
  void shouldNotConsumeUseWhenRegistrationIsRejected() {
    String code = ann.post("/invites", Map.of("uses", 1)).text("code");

    assertThat(register(api.client, ann.username(), code).status()).isEqualTo(409);
    Map<String, String> common =
        Map.of("username", api.newUsername(), "password", "qwertyuiop", "invite", code);
    assertThat(api.client.call(null, "POST", "/auth/register", common).status()).isEqualTo(422);

    assertThat(register(api.client, api.newUsername(), code).status()).isEqualTo(201);
    assertThat(register(api.client, api.newUsername(), code).code()).isEqualTo("invite_invalid");
    assertThat(getInvitation(code).status()).isEqualTo(404);
  }

  @Test
  void shouldEnforceMaximumUsesUnderConcurrency() throws Exception {
    RoomId room = api.createGroup(ann);
    String code =
        ann.post("/invites", Map.of("uses", 5, "room_ids", List.of(room.toString()))).text("code");
    List<ApiUser> users = api.createUsers(20);
    List<Future<Integer>> responses = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (ApiUser person : users) {
        responses.add(threads.submit(() -> person.post("/invites/" + code + "/accept").status()));
      }
    }
    int accepted = 0;
    for (Future<Integer> response : responses) {
      assertThat(response.get()).isIn(204, 404);
      accepted += response.get() == 204 ? 1 : 0;
    }

    assertThat(accepted).isEqualTo(5);
    assertThat(ann.get("/rooms/" + room).json().get("members_count").intValue()).isEqualTo(6);
  }

  @Test
  void shouldNotConsumeUseWhenAcceptedAgainOrAlreadyMember() {
    RoomId room = api.createGroup(ann);
    String code =
        ann.post("/invites", Map.of("uses", 1, "room_ids", List.of(room.toString()))).text("code");
    ApiUser bob = api.createUser();

    assertThat(ann.post("/invites/" + code + "/accept").status()).isEqualTo(204);
    assertThat(ann.get("/rooms/" + room).text("role")).isEqualTo("owner");
    assertThat(bob.post("/invites/" + code + "/accept").status()).isEqualTo(204);
    assertThat(bob.post("/invites/" + code + "/accept").status()).isEqualTo(204);
    assertThat(api.createUser().post("/invites/" + code + "/accept").status()).isEqualTo(404);

    // A removed member cannot rejoin with the same invitation.
    assertThat(ann.delete("/rooms/" + room + "/members/" + bob.id()).status()).isEqualTo(204);
    assertThat(bob.post("/invites/" + code + "/accept").status()).isEqualTo(204);
    assertThat(bob.get("/rooms/" + room).status()).isEqualTo(404);
  }

  @Test
  void shouldInviteOnlyToRoomsWhereInviterMayAddMembers() {
    ApiUser bob = api.createUser();
    RoomId room = api.createGroup(ann, bob);
    RoomId direct = api.createDirectRoom(ann, bob);
    Map<String, Object> request = Map.of("room_ids", List.of(room.toString()));

    assertThat(bob.post("/invites", request).status()).isEqualTo(403);
    assertThat(api.createUser().post("/invites", request).status()).isEqualTo(404);
    assertThat(ann.post("/invites", Map.of("room_ids", List.of(direct.toString()))).status())
        .isEqualTo(403);

    api.rooms.putMember(room, bob.userId(), Role.ADMIN, ApiFixture.now());
    String code = bob.post("/invites", request).text("code");
    api.rooms.removeMember(room, bob.userId(), ApiFixture.now());
    assertThat(getInvitation(code).json().get("rooms")).isEmpty();
    ApiUser carol = api.createUser();
    assertThat(carol.post("/invites/" + code + "/accept").status()).isEqualTo(204);
    assertThat(carol.get("/rooms/" + room).status()).isEqualTo(404);
  }

  @Test
  void shouldRestrictInvitingToAdministratorsWhenConfigured() {
    ValidatingApiClient server = api.serve(with(RegistrationPolicy.OPEN, PermittedUsers.ADMINS));

    assertThat(ann.withClient(server).post("/invites", Map.of()).status()).isEqualTo(403);
    assertThat(api.admin().withClient(server).post("/invites", Map.of()).status()).isEqualTo(201);
  }

  @Test
  void shouldRejectInvitationWhenInviterMayNoLongerInvite() {
    ValidatingApiClient server = api.serve(with(RegistrationPolicy.INVITE, PermittedUsers.ADMINS));
    api.updateUser(ann, "admin", true);
    String code = ann.withClient(server).post("/invites", Map.of()).text("code");
    assertThat(register(server, api.newUsername(), code).status()).isEqualTo(201);

    api.updateUser(ann, "admin", false);

    assertThat(server.call(null, "GET", "/invites/" + code).status()).isEqualTo(404);
    assertThat(register(server, api.newUsername(), code).code()).isEqualTo("invite_invalid");
  }

  @Test
  void shouldLetInviterAndAdministratorsRevokeInvitation() {
    TestResponse mine = ann.post("/invites", Map.of());
    TestResponse other = ann.post("/invites", Map.of());
    String id = mine.text("invite_id");

    assertThat(api.createUser().delete("/invites/" + id).status()).isEqualTo(404);
    assertThat(ann.delete("/invites/" + id).status()).isEqualTo(204);
    assertThat(ann.delete("/invites/" + id).status()).isEqualTo(204);
    assertThat(getInvitation(mine.text("code")).status()).isEqualTo(404);
    assertThat(api.admin().get("/invites").fieldValues("invites", "invite_id"))
        .contains(other.text("invite_id"))
        .doesNotContain(id);
    assertThat(api.admin().delete("/invites/" + other.text("invite_id")).status()).isEqualTo(204);
    assertThat(ann.get("/invites").fieldValues("invites", "invite_id")).isEmpty();
  }

  @Test
  void shouldRejectOutOfRangeParameters() {
    for (Map<String, Object> wrong :
        List.<Map<String, Object>>of(
            Map.of("uses", 0),
            Map.of("uses", 10_001),
            Map.of("expires_in", 0),
            Map.of("expires_in", 30 * 86_400 + 1),
            Map.of("room_ids", "1"),
            Map.of("room_ids", List.of("01")))) {
      assertThat(ann.post("/invites", wrong).status()).as(wrong.toString()).isEqualTo(422);
    }
  }
}
