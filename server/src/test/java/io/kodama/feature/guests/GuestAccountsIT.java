package io.kodama.feature.guests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.model.RoomId;
import io.kodama.platform.jobs.TestJobs;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Tests how guest accounts are created, changed and deactivated. */
class GuestAccountsIT {
  private static final String END = "2999-01-01T00:00:00.000Z";

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser user = api.createUser();

  private TestResponse patch(Map<String, ?> change) {
    return api.admin().patch("/admin/users/" + user.id(), change);
  }

  private void expireAt(Instant time) {
    new AccountExpiry(
            api.database, api.revocations, TestJobs.unguarded(), InstantSource.fixed(time))
        .runOnce();
  }

  private TestResponse register(String code) {
    return user.post(
        "/auth/register",
        Map.of("username", api.newUsername(), "password", ApiFixture.PASSWORD, "invite", code));
  }

  @Test
  void shouldRestrictNewUsersWhenProvisioning() {
    List<?> users =
        List.of(Map.of("username", api.newUsername(), "guest", true, "expires_at", END));

    JsonNode created = api.admin().post("/admin/users", Map.of("users", users)).json().get("users");

    assertThat(created.at("/0/expires_at").asText()).isEqualTo(END);
    JsonNode seen = user.get("/users/" + created.at("/0/user_id").asText()).json();
    assertThat(seen.path("guest").asBoolean()).isTrue();
    assertThat(seen.has("expires_at")).isFalse();
  }

  @Test
  void shouldNeverMakeGuestAnAdministrator() {
    assertThat(patch(Map.of("guest", true, "admin", true)).status()).isEqualTo(422);
    assertThat(patch(Map.of("guest", true)).status()).isEqualTo(200);
    assertThat(patch(Map.of("admin", true)).status()).isEqualTo(422);
    assertThat(
            api.admin()
                .post("/admin/admins", Map.of("usernames", List.of(user.username())))
                .status())
        .isEqualTo(422);
    assertThat(
            api.admin().patch("/admin/users/" + api.admin().id(), Map.of("guest", true)).status())
        .isEqualTo(422);
  }

  @Test
  void shouldLimitAnOwnerWhoBecameAGuestToTheRightsOfARoomAdmin() {
    ApiUser member = api.createUser();
    String id = api.createChannel(api.newUsername(), user, member).toString();
    String room = "/rooms/" + id;
    Supplier<List<TestResponse>> actAsOwner =
        () ->
            List.of(
                user.put(room + "/members/" + member.id(), Map.of("role", "admin")),
                user.patch(room, Map.of("make_private", true)),
                user.patch(room, Map.of("archived", true)),
                user.delete(room));

    patch(Map.of("guest", true));

    assertThat(actAsOwner.get()).extracting(TestResponse::status).containsOnly(403);
    assertThat(user.patch(room, Map.of("topic", "Lunch")).status()).isEqualTo(200);
    assertThat(api.admin().get("/admin/rooms?state=ownerless").fieldValues("rooms", "room_id"))
        .contains(id);
    patch(Map.of("guest", false));
    assertThat(actAsOwner.get()).allMatch(response -> response.status() < 300);
  }

  @Test
  void shouldSetKeepAndRemoveEndDate() {
    assertThat(patch(Map.of("expires_at", "2999-01-01T09:00:00+09:00")).text("expires_at"))
        .isEqualTo(END);
    assertThat(patch(Map.of("guest", true)).text("expires_at")).isEqualTo(END);
    assertThat(patch(Map.of("expires_at", "tomorrow")).status()).isEqualTo(422);
    assertThat(patch(Map.of("expires_at", "+999999-01-01T00:00:00Z")).status()).isEqualTo(422);
    assertThat(patch(Map.of("expires_at", "")).json().has("expires_at")).isFalse();
    assertThat(
            api.admin()
                .get("/admin/audit?action=user_changed&user_id=" + user.id())
                .fieldValues("entries", "detail"))
        .containsExactly("expires_at: never", "guest: true", "expires_at: 2999-01-01T00:00:00Z");
  }

  @Test
  void shouldDeactivateAtEndDateAndAllowReactivation() {
    Instant end = Instant.parse("2001-01-01T00:00:00Z");
    patch(Map.of("guest", true, "expires_at", end.toString()));
    expireAt(end.minusMillis(1));
    assertThat(user.get("/users/me").status()).isEqualTo(200);

    expireAt(end);

    assertThat(user.get("/users/me").status()).isEqualTo(401);
    assertThat(patch(Map.of("guest", true)).json().at("/deactivated_by/0").asText())
        .isEqualTo("expiry");
    assertThat(patch(Map.of("deactivated", false)).json().has("expires_at")).isFalse();

    patch(Map.of("expires_at", end.toString()));
    expireAt(end);
    ApiUser manager = api.createUser();
    api.updateUser(manager, "user_manager", true);
    assertThat(manager.patch("/admin/users/" + user.id(), Map.of("deactivated", false)).status())
        .isEqualTo(200);
  }

  @Test
  void shouldRegisterGuestThroughInvitation() {
    RoomId room = api.createGroup(user);
    String code =
        user.post(
                "/invites",
                Map.of(
                    "guest",
                    true,
                    "guest_expires_in",
                    86_400,
                    "room_ids",
                    List.of(room.toString())))
            .text("code");
    assertThat(user.get("/invites/" + code).json().path("guest").asBoolean()).isTrue();

    JsonNode guest = register(code).json().get("user");

    assertThat(guest.path("guest").asBoolean()).isTrue();
    TestResponse account =
        api.admin().patch("/admin/users/" + guest.get("user_id").asText(), Map.of("guest", true));
    assertThat(
            Duration.between(
                    Instant.parse(account.text("created_at")),
                    Instant.parse(account.text("expires_at")))
                .toHours())
        .isBetween(23L, 24L);
    ApiUser employee = api.createUser();
    assertThat(employee.post("/invites/" + code + "/accept").status()).isEqualTo(204);
    assertThat(employee.get("/users/me").json().has("guest")).isFalse();
    assertThat(api.rooms.find(room).orElseThrow().membersCount()).isEqualTo(3);
  }

  @Test
  void shouldRejectIncompleteGuestInvitations() {
    List<String> rooms = List.of(api.createGroup(user).toString());

    for (Object body :
        List.of(
            Map.of("guest", true),
            Map.of("guest_expires_in", 60, "room_ids", rooms),
            Map.of("guest", true, "guest_expires_in", 0, "room_ids", rooms))) {
      assertThat(user.post("/invites", body).status()).isEqualTo(422);
    }
  }

  @Test
  void shouldInvalidateInvitationsOfUserWhoBecomesGuest() {
    String code = user.post("/invites", Map.of()).text("code");

    patch(Map.of("guest", true));

    assertThat(register(code).code()).isEqualTo("invite_invalid");
  }
}
