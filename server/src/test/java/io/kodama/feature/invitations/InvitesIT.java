package io.kodama.feature.invitations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiClient;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.Person;
import io.kodama.app.api.Reply;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.config.TeamChoices;
import io.kodama.platform.config.TeamConfig.Circle;
import io.kodama.platform.config.TeamConfig.Registration;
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
  private final Person ann = api.person();

  private static TeamChoices with(Registration registration, Circle invites) {
    return new TeamChoices(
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
        Optional.empty());
  }

  private Reply register(ApiClient server, String name, String invite) {
    Map<String, Object> account = new HashMap<>();
    account.put("username", name);
    account.put("password", ApiFixture.PASSWORD);
    if (!invite.isEmpty()) {
      account.put("invite", invite);
    }
    return server.call(null, "POST", "/auth/register", account);
  }

  private Reply look(String code) {
    return api.client.call(null, "GET", "/invites/" + code);
  }

  private Person registered(Reply reply) {
    assertThat(reply.status()).as(reply.body()).isEqualTo(201);
    JsonNode user = reply.json().get("user");
    return new Person(
        api.client,
        UserId.parse(user.get("user_id").textValue()).orElseThrow(),
        user.get("username").textValue(),
        reply.text("access_token"));
  }

  @Test
  void shouldTellWhoInvitesToWhatAndLeadThere() {
    RoomId room = api.group(ann);
    Reply made =
        ann.post(
            "/invites",
            Map.of("room_ids", List.of(room.toString()), "uses", 2, "expires_in", 3600));
    String code = made.text("code");

    assertThat(made.text("url")).isEqualTo(api.client.base() + "/invite/" + code);
    JsonNode invitation = look(code).json();
    assertThat(invitation.get("invited_by").textValue()).isEqualTo(ann.username());
    assertThat(invitation.at("/rooms/0/name").textValue()).isEqualTo("group");

    Person bob = registered(register(api.client, api.newName(), code));

    assertThat(bob.get("/rooms").each("rooms", "room_id")).containsExactly(room.toString());
    JsonNode kept = ann.get("/invites").json().get("invites").get(0);
    assertThat(kept.get("uses_left").intValue()).isEqualTo(1);
    assertThat(kept.has("code") || kept.has("url")).isFalse();
  }

  @Test
  void shouldLetInWhoIsInvitedAndNobodyElse() {
    ApiClient server = api.serve(with(Registration.INVITE, Circle.MEMBERS));
    Person host = ann.at(server);
    String code = host.post("/invites", Map.of()).text("code");

    assertThat(register(server, api.newName(), "").code()).isEqualTo("registration_closed");
    assertThat(register(server, api.newName(), "nonsense").code()).isEqualTo("invite_invalid");
    assertThat(register(server, api.newName(), code).status()).isEqualTo(201);
    assertThat(server.call(null, "GET", "/invites/" + code).text("name")).isEqualTo("Hanami");
    // Also with open registration: a user who received a link needs to know that it is invalid.
    assertThat(register(api.client, api.newName(), "nonsense").code()).isEqualTo("invite_invalid");
  }

  @Test
  void shouldLetNobodyInWhereRegistrationIsClosed() {
    ApiClient server = api.serve(with(Registration.CLOSED, Circle.MEMBERS));
    String code = ann.post("/invites", Map.of("uses", 1)).text("code");

    Reply refused = register(server, api.newName(), code);

    assertThat(refused.status()).isEqualTo(403);
    assertThat(refused.code()).isEqualTo("registration_closed");
    assertThat(look(code).status()).isEqualTo(200);
  }

  @Test
  void shouldCountNoUseForARefusedRegistration() {
    String code = ann.post("/invites", Map.of("uses", 1)).text("code");

    assertThat(register(api.client, ann.username(), code).status()).isEqualTo(409);
    Map<String, String> common =
        Map.of("username", api.newName(), "password", "qwertyuiop", "invite", code);
    assertThat(api.client.call(null, "POST", "/auth/register", common).status()).isEqualTo(422);

    assertThat(register(api.client, api.newName(), code).status()).isEqualTo(201);
    assertThat(register(api.client, api.newName(), code).code()).isEqualTo("invite_invalid");
    assertThat(look(code).status()).isEqualTo(404);
  }

  @Test
  void shouldLetInAsManyAsItSaysWhenAllComeAtOnce() throws Exception {
    RoomId room = api.group(ann);
    String code =
        ann.post("/invites", Map.of("uses", 5, "room_ids", List.of(room.toString()))).text("code");
    List<Person> people = api.people(20);
    List<Future<Integer>> answers = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Person person : people) {
        answers.add(threads.submit(() -> person.post("/invites/" + code + "/accept").status()));
      }
    }
    int accepted = 0;
    for (Future<Integer> answer : answers) {
      assertThat(answer.get()).isIn(204, 404);
      accepted += answer.get() == 204 ? 1 : 0;
    }

    assertThat(accepted).isEqualTo(5);
    assertThat(ann.get("/rooms/" + room).json().get("members_count").intValue()).isEqualTo(6);
  }

  @Test
  void shouldCostNothingToAcceptAgainOrWhatOneHas() {
    RoomId room = api.group(ann);
    String code =
        ann.post("/invites", Map.of("uses", 1, "room_ids", List.of(room.toString()))).text("code");
    Person bob = api.person();

    assertThat(ann.post("/invites/" + code + "/accept").status()).isEqualTo(204);
    assertThat(ann.get("/rooms/" + room).text("role")).isEqualTo("owner");
    assertThat(bob.post("/invites/" + code + "/accept").status()).isEqualTo(204);
    assertThat(bob.post("/invites/" + code + "/accept").status()).isEqualTo(204);
    assertThat(api.person().post("/invites/" + code + "/accept").status()).isEqualTo(404);

    // A removed member cannot rejoin with the same invitation.
    assertThat(ann.delete("/rooms/" + room + "/members/" + bob.id()).status()).isEqualTo(204);
    assertThat(bob.post("/invites/" + code + "/accept").status()).isEqualTo(204);
    assertThat(bob.get("/rooms/" + room).status()).isEqualTo(404);
  }

  @Test
  void shouldInviteOnlyToWhereOneMayAddMembers() {
    Person bob = api.person();
    RoomId room = api.group(ann, bob);
    RoomId direct = api.direct(ann, bob);
    Map<String, Object> wanted = Map.of("room_ids", List.of(room.toString()));

    assertThat(bob.post("/invites", wanted).status()).isEqualTo(403);
    assertThat(api.person().post("/invites", wanted).status()).isEqualTo(404);
    assertThat(ann.post("/invites", Map.of("room_ids", List.of(direct.toString()))).status())
        .isEqualTo(403);

    api.rooms.putMember(room, bob.userId(), Role.ADMIN, ApiFixture.now());
    String code = bob.post("/invites", wanted).text("code");
    api.rooms.removeMember(room, bob.userId(), ApiFixture.now());
    assertThat(look(code).json().get("rooms")).isEmpty();
    Person carol = api.person();
    assertThat(carol.post("/invites/" + code + "/accept").status()).isEqualTo(204);
    assertThat(carol.get("/rooms/" + room).status()).isEqualTo(404);
  }

  @Test
  void shouldLeaveInvitingToAdministratorsWhereThatIsSet() {
    ApiClient server = api.serve(with(Registration.OPEN, Circle.ADMINS));

    assertThat(ann.at(server).post("/invites", Map.of()).status()).isEqualTo(403);
    assertThat(api.admin().at(server).post("/invites", Map.of()).status()).isEqualTo(201);
  }

  @Test
  void shouldRejectAnInvitationWhoseInviterMayNoLongerInvite() {
    ApiClient server = api.serve(with(Registration.INVITE, Circle.ADMINS));
    api.change(ann, "admin", true);
    String code = ann.at(server).post("/invites", Map.of()).text("code");
    assertThat(register(server, api.newName(), code).status()).isEqualTo(201);

    api.change(ann, "admin", false);

    assertThat(server.call(null, "GET", "/invites/" + code).status()).isEqualTo(404);
    assertThat(register(server, api.newName(), code).code()).isEqualTo("invite_invalid");
  }

  @Test
  void shouldEndOnesOwnAndLetAdministratorsEndAll() {
    Reply mine = ann.post("/invites", Map.of());
    Reply other = ann.post("/invites", Map.of());
    String id = mine.text("invite_id");

    assertThat(api.person().delete("/invites/" + id).status()).isEqualTo(404);
    assertThat(ann.delete("/invites/" + id).status()).isEqualTo(204);
    assertThat(ann.delete("/invites/" + id).status()).isEqualTo(204);
    assertThat(look(mine.text("code")).status()).isEqualTo(404);
    assertThat(api.admin().get("/invites").each("invites", "invite_id"))
        .contains(other.text("invite_id"))
        .doesNotContain(id);
    assertThat(api.admin().delete("/invites/" + other.text("invite_id")).status()).isEqualTo(204);
    assertThat(ann.get("/invites").each("invites", "invite_id")).isEmpty();
  }

  @Test
  void shouldRefuseWhatIsOutOfBounds() {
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
